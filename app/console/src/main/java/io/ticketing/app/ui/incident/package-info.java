/** Saves what the overview knows as a page for colleagues, with a recording beside it. */
@NullMarked
package io.ticketing.app.ui.incident;

import org.jspecify.annotations.NullMarked;
