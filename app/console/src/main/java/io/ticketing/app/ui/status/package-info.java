/**
 * The connection bar and the status bar, which show the connection's status, the round-trip time, the clock offset, the
 * changes per second and the age of the data.
 */
@NullMarked
package io.ticketing.app.ui.status;

import org.jspecify.annotations.NullMarked;
