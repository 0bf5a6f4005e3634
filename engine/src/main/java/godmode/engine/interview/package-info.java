/** Asks the open questions of a session, records the replies, and saves the files. */
@NullMarked
package godmode.engine.interview;

import org.jspecify.annotations.NullMarked;
