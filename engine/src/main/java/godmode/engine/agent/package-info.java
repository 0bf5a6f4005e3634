/** Checks the answers of coding agents, and lets them expire with the code that they cite. */
@NullMarked
package godmode.engine.agent;

import org.jspecify.annotations.NullMarked;
