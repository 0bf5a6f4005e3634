/** Finds the Git work tree and its default branch, without the user's Git configuration. */
@NullMarked
package godmode.engine.git;

import org.jspecify.annotations.NullMarked;
