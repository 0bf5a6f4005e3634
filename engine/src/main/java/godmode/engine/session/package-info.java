/** One review of a repository, from its request and answers to the findings. */
@NullMarked
package godmode.engine.session;

import org.jspecify.annotations.NullMarked;
