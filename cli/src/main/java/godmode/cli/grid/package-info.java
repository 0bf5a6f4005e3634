/** The screen on which people edit what each outage does to each function. */
@NullMarked
package godmode.cli.grid;

import org.jspecify.annotations.NullMarked;
