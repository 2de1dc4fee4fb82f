package io.ticketing.app.insight.blocking;

import io.ticketing.app.insight.client.Party;
import io.ticketing.app.insight.locks.Wait;
import io.ticketing.protocol.Key;

/**
 * Somebody waits for somebody through a key. Immutable.
 *
 * @param waiter who waits: a party of {@link WaitGraph}
 * @param holder who holds the key: a party likewise
 * @param request the longest of the party's waits for this key
 * @param waits how many the party has for it
 * @param fencingToken that holds the key
 * @param holderOwner unsigned
 * @param holderConnection 0 when it is closed or unknown
 * @param leaseEndsNanos local monotonic instant
 */
public record WaitLink(
        Party waiter,
        Party holder,
        Key key,
        Wait request,
        int waits,
        long fencingToken,
        long holderOwner,
        long holderConnection,
        long leaseEndsNanos) {
    /** Returns whether the very owner that holds the key waits for it. Over another connection, that is a retry or a forked twin. */
    public boolean isForOwnKey() {
        return request.owner() == holderOwner && request.queued().connection() == holderConnection;
    }
}
