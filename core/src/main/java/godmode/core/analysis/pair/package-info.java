/** Facts that are kept twice, and how their copies can differ. */
@NullMarked
package godmode.core.analysis.pair;

import org.jspecify.annotations.NullMarked;
