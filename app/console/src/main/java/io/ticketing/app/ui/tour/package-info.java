/** A three-minute guided tour of the console, on live data. */
@NullMarked
package io.ticketing.app.ui.tour;

import org.jspecify.annotations.NullMarked;
