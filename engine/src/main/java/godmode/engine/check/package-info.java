/** The check before a merge: which findings are new, which are shown, and which block. */
@NullMarked
package godmode.engine.check;

import org.jspecify.annotations.NullMarked;
