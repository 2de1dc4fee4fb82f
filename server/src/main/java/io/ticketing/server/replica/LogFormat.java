package io.ticketing.server.replica;

/**
 * The versions of the format of log entries and snapshots. Each entry names the oldest format that can hold it. A
 * snapshot has format 2, or 3 if it has a horizon.
 */
public final class LogFormat {
    /** Has no client for a grant. Versions up to 0.4.0 stored everything in it. */
    public static final int FIRST = 1;

    /** Adds to each grant the client that received it. */
    public static final int WITH_GRANTEES = 2;

    /** Adds a {@link Horizon}, which only a single server has. */
    public static final int WITH_HORIZON = 3;

    public static final int NEWEST = WITH_HORIZON;

    private LogFormat() {}
}
