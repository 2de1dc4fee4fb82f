/** The only bridge from the console's state to the JavaFX thread. */
@NullMarked
package io.ticketing.app.console.fx;

import org.jspecify.annotations.NullMarked;
