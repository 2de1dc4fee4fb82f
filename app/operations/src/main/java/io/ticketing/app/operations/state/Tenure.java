package io.ticketing.app.operations.state;

import java.util.concurrent.TimeUnit;

/**
 * The life of one set of queues: a single server's process, or a leader's term. Instants use the local monotonic clock.
 *
 * @param serverId identifies the process
 * @param term the leader's term, or 0 for a single server
 */
record Tenure(String serverId, long term, long sinceNanos) {
    /** A client that asks later than this after the start begins a new wait. */
    static final long RETURN_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** The start and the events are dated by separate readings of the server's clock. */
    private static final long CLOCK_ERROR_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    boolean isSameAs(Tenure other) {
        return term == other.term && serverId.equals(other.serverId);
    }

    boolean hadBegunAt(long nanos) {
        return nanos >= sinceNanos - CLOCK_ERROR_NANOS;
    }

    /** Returns whether a request that was queued at this instant may continue a wait of an earlier tenure. */
    boolean allowsReturnAt(long nanos) {
        return nanos <= sinceNanos + RETURN_NANOS;
    }
}
