/**
 * The observer port, which streams the lock table's state and events to authorised observers. Slow observers do not
 * increase the server's cost. See {@code docs/observer.md}.
 *
 * <p>Two threads cooperate here. On the lock table's thread (the lock loop),
 * {@link io.ticketing.server.observer.EventRing} and {@link io.ticketing.server.observer.StateFeed} record what
 * changes. On the observer port's thread (the observers' loop), {@link io.ticketing.server.observer.ObserverHub}
 * collects the changes periodically, and subscribers are served from a copy of the table (the mirror).
 */
@NullMarked
package io.ticketing.server.observer;

import org.jspecify.annotations.NullMarked;
