package io.ticketing.app.operations.analysis.account;

/**
 * How all clients were served in the last five minutes, or since observation began. Instances are immutable.
 *
 * @param standbyGrants those of the grants that ended a wait which is normal for the key's use
 * @param waitP99Nanos 99 % of the other grants came within this time
 * @param waiting all requests that were waiting at the last check
 */
public record ServiceLevel(
        long observedNanos,
        long grants,
        long failures,
        long refusedTries,
        long standbyGrants,
        long waitP99Nanos,
        long refusedConnections,
        long waiting) {
    /** Nothing has been observed. */
    public static final ServiceLevel NONE = new ServiceLevel(0, 0, 0, 0, 0, 0, 0, 0);
}
