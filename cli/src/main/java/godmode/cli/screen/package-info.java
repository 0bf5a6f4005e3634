/** Views that fill the terminal: reading keys, redrawing, and fitting text into columns. */
@NullMarked
package godmode.cli.screen;

import org.jspecify.annotations.NullMarked;
