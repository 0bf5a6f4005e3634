/** Adds godmode to a repository: configuration, baseline, CI job and hooks. */
@NullMarked
package godmode.engine.setup;

import org.jspecify.annotations.NullMarked;
