/**
 * Watches a server through its observer port: its keys, queues, events and statistics. All instants are converted to
 * the local monotonic clock. Start with {@link io.ticketing.observer.ObserverClient}.
 */
@NullMarked
package io.ticketing.observer;

import org.jspecify.annotations.NullMarked;
