package io.ticketing.app.operations.analysis.account;

/**
 * How all clients were served in the last five minutes, or since observation began. Instances are immutable.
 *
 * @param waitP99Nanos 99 % of the requests that were granted waited at most this long
 */
public record ServiceLevel(long observedNanos, long grants, long failures, long refusedTries, long waitP99Nanos) {
    /** Nothing has been observed. */
    public static final ServiceLevel NONE = new ServiceLevel(0, 0, 0, 0, 0);
}
