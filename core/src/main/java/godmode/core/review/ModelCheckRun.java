package godmode.core.review;

import godmode.core.evidence.Environment;

/**
 * The result of running one model on its own.
 *
 * @param subject what it was run for, by its id
 * @param end how the search ended
 */
public record ModelCheckRun(
    String system,
    String rule,
    String subject,
    Environment environment,
    CounterexampleSearchResult end) {}
