package godmode.core.evidence;

import godmode.core.fact.SourceLocation;

/**
 * One step of a path through the code.
 *
 * @param text a clause: {@code OrderService.place calls OrderRepository.save}
 */
public record CodeFlowStep(String text, SourceLocation at) {}
