package io.ticketing.app.insight.locks;

import io.ticketing.protocol.Key;

/**
 * So many requests wait for a key, and have since an instant at least.
 *
 * @param sinceNanos local monotonic instant
 */
public record Waiters(Key key, int count, long sinceNanos) {
    /** What they have waited together within a span, in nanoseconds. */
    public long waitedNanos(long fromNanos, long toNanos) {
        return count * Math.max(0, toNanos - Math.max(fromNanos, sinceNanos));
    }
}
