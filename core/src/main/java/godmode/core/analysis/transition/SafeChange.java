package godmode.core.analysis.transition;

import godmode.core.assembly.evidence.Environment;
import godmode.core.facts.fact.SourceLocation;

/**
 * A change to something that holds data, of which it is established that it keeps the data.
 *
 * @param why one clause: {@code its image changes from redis:7.2.4 to redis:7.2.5, a patch release}
 * @param at the changed line
 */
public record SafeChange(
    Environment environment, String component, String why, SourceLocation at) {}
