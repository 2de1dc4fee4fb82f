/** Defines the columns of each table once, for the screen, CSV, JSON and the terminal. */
@NullMarked
package io.ticketing.app.table;

import org.jspecify.annotations.NullMarked;
