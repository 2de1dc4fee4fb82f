/** Defines the columns of each table once, for the screen, CSV, JSON and the terminal. */
@NullMarked
package io.ticketing.app.operations.columns;

import org.jspecify.annotations.NullMarked;
