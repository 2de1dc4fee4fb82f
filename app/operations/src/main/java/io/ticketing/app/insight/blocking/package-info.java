/** Who waits for whom: blockers, the wait graph and its cycles, and the order of queues. */
@NullMarked
package io.ticketing.app.insight.blocking;

import org.jspecify.annotations.NullMarked;
