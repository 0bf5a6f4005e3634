/** Reads and writes the user's files without leaving the reviewed directory. */
@NullMarked
package godmode.engine.files;

import org.jspecify.annotations.NullMarked;
