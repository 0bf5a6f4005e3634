/** The modules that source files import, found without parsing them. */
@NullMarked
package godmode.detectors.app.imports;

import org.jspecify.annotations.NullMarked;
