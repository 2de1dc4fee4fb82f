/** What the columns of a table are, said once for the screen, CSV, JSON and the terminal. */
@NullMarked
package io.ticketing.app.table;

import org.jspecify.annotations.NullMarked;
