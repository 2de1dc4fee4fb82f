/**
 * A ShedLock provider that keeps its locks in Ticketing. Start with
 * {@link io.ticketing.shedlock.TicketingLockProvider}.
 */
@NullMarked
package io.ticketing.shedlock;

import org.jspecify.annotations.NullMarked;
