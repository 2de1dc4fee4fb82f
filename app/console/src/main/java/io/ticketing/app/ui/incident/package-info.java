/** Saves the content of the overview as an HTML page for colleagues, together with a recording. */
@NullMarked
package io.ticketing.app.ui.incident;

import org.jspecify.annotations.NullMarked;
