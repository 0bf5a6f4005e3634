/** Checks out an earlier revision, and finds the lines that changed since. */
@NullMarked
package godmode.engine.revision;

import org.jspecify.annotations.NullMarked;
