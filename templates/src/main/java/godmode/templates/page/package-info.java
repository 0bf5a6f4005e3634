/**
 * The one page that says what users lose when something fails. Each section turns typed facts into
 * statements, and the template prints nothing else but headings and legends.
 */
@NullMarked
package godmode.templates.page;

import org.jspecify.annotations.NullMarked;
