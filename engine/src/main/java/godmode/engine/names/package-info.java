/** Finds rules, concepts, products and components by the names that people type. */
@NullMarked
package godmode.engine.names;

import org.jspecify.annotations.NullMarked;
