package io.ticketing.app.operations.analysis.statistics.blocking;

import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.locks.Wait;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.protocol.Key;

/**
 * An edge in the graph of which client waits for which: one client waits for a key that a client holds. Instances are
 * immutable.
 *
 * @param waiter the waiting client
 * @param holder the client that holds the key
 * @param request the waiting client's longest wait for this key
 * @param waits how many waits the client has for this key
 * @param grant the hold of the key, as the server reports it
 */
public record WaitLink(
        ClientSnapshot waiter, ClientSnapshot holder, Key key, Wait request, int waits, ObservedHolder grant) {
    /**
     * Returns whether the key's holder waits for its own key: the wait has the same owner id and connection as the
     * grant. On another connection, such a wait is a retry or comes from a forked process.
     */
    public boolean isForOwnKey() {
        return request.owner() == grant.owner() && request.queued().connection() == grant.connection();
    }
}
