/** Shows wait cycles and whether queues are served in order, and exports who waits for whom. */
@NullMarked
package io.ticketing.app.console.views.contention.waits;

import org.jspecify.annotations.NullMarked;
