/** What to change so that a store survives a fault, or keeps its data. */
@NullMarked
package godmode.core.remedy;

import org.jspecify.annotations.NullMarked;
