package godmode.engine.fix;

import godmode.core.review.Fix;
import java.util.List;
import java.util.SortedMap;

/**
 * The unverified edits for one finding.
 *
 * @param candidates ways to make the changes, the most likely first; each has new texts by path
 * @param fix the fix of the finding, with the steps and the applicability that these edits have
 */
record Plan(List<SortedMap<String, String>> candidates, Fix fix) {}
