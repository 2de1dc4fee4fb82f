/** A three-minute guided tour of the console, on live data. */
@NullMarked
package io.ticketing.app.console.shell.tour;

import org.jspecify.annotations.NullMarked;
