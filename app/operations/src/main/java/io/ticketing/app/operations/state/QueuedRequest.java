package io.ticketing.app.operations.state;

import io.ticketing.observer.ObservedWaiter;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import java.util.List;

/**
 * Identifies a request in a server's queue, by the fields that its events and its entry in a key's queue share.
 *
 * @param connection the server's number of the connection
 */
public record QueuedRequest(long connection, long owner, List<Key> keys) {
    public static QueuedRequest of(ReportedEvent event) {
        return new QueuedRequest(event.connection(), event.owner(), event.keys());
    }

    static QueuedRequest of(Key key, ObservedWaiter waiter) {
        return new QueuedRequest(
                waiter.connection(), waiter.owner(), waiter.setKeys().isEmpty() ? List.of(key) : waiter.setKeys());
    }
}
