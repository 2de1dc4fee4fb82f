/** Saves an incident as an HTML page for colleagues, together with a recording of its time. */
@NullMarked
package io.ticketing.app.console.views.overview.incident;

import org.jspecify.annotations.NullMarked;
