package io.ticketing.app.operations.analysis.locks;

import io.ticketing.protocol.Key;

/**
 * A number of requests that have all been waiting for a key since at least a given time.
 *
 * @param sinceNanos that time, from the local monotonic clock
 * @param fromNanos the time from which charts count the requests. It is later if ended waits account for the time before
 */
public record WaiterGroup(Key key, int count, long sinceNanos, long fromNanos) {
    /** Creates a group whose waiting has not been counted yet. */
    public WaiterGroup(Key key, int count, long sinceNanos) {
        this(key, count, sinceNanos, sinceNanos);
    }

    WaiterGroup part(int requests, long countedUntilNanos) {
        return new WaiterGroup(key, requests, sinceNanos, Math.max(fromNanos, countedUntilNanos));
    }

    /** Returns the part of {@link #waitedNanos} that may be added to the time of ended waits. */
    public long uncountedNanos(long beginNanos, long endNanos) {
        return waitedNanos(Math.max(beginNanos, fromNanos), endNanos);
    }

    /** Returns the total time that these requests have waited within a time span. */
    public long waitedNanos(long beginNanos, long endNanos) {
        return count * Math.max(0, endNanos - Math.max(beginNanos, sinceNanos));
    }
}
