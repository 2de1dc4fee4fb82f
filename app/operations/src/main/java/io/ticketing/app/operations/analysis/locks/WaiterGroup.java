package io.ticketing.app.operations.analysis.locks;

/**
 * A number of requests that have all been waiting for a key since at least a given time.
 *
 * @param sinceNanos that time, from the local monotonic clock
 */
public record WaiterGroup(int count, long sinceNanos) {
    /** Returns the total time that these requests have waited within a time span. */
    public long waitedNanos(long beginNanos, long endNanos) {
        return count * Math.max(0, endNanos - Math.max(beginNanos, sinceNanos));
    }
}
