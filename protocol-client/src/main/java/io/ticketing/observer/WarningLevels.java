package io.ticketing.observer;

import java.time.Duration;

/**
 * The points from which a server's health check, the diagnosis, the doctor and the console warn of what a server
 * reports. The bundled Prometheus alerts use the same values.
 */
public final class WarningLevels {
    /** A limit is almost reached from this share on. */
    public static final double NEAR_LIMIT = 0.9;

    /** A certificate should be renewed when it has less than this time left. */
    public static final Duration CERTIFICATE_NOTICE = Duration.ofDays(14);

    /** A disk with less free space than this is low. The history and the journal give way soon after. */
    public static final long DISK_LOW_BYTES = 1L << 30;

    /** A disk with less free space than this is almost full, and endangers the log. */
    public static final long DISK_ALMOST_FULL_BYTES = 64L << 20;

    /** A follower always lags a little under load, so it counts as behind only beyond this number of entries. */
    public static final long BEHIND_ENTRIES = 10_000;

    /**
     * A server with a Raft log needs this much heap for each key that its limit allows. A leader stores each key twice:
     * in its lock table, and in the state that it has applied from the log.
     */
    public static final long HEAP_BYTES_PER_LOGGED_KEY = 400;

    private WarningLevels() {}
}
