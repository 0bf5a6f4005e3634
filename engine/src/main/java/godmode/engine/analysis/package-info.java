/** What the engine detects in a repository, with the design record's corrections applied. */
@NullMarked
package godmode.engine.analysis;

import org.jspecify.annotations.NullMarked;
