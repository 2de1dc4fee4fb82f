/** Saves the content of the overview as an HTML page for colleagues, together with a recording. */
@NullMarked
package io.ticketing.app.console.views.overview.incident;

import org.jspecify.annotations.NullMarked;
