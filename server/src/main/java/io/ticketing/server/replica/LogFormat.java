package io.ticketing.server.replica;

/**
 * The versions of the format of log entries and snapshots. A cluster writes the first until it has committed a
 * {@link LogEntry.Upgrade}, because a node stops at an entry that it cannot read.
 */
public final class LogFormat {
    /** The only format that releases up to 0.4.0 read. */
    public static final int FIRST = 1;

    /** Adds to each grant the client that received it. */
    public static final int WITH_GRANTEES = 2;

    /** The format to which every log is upgraded. */
    public static final int UPGRADED = WITH_GRANTEES;

    /**
     * Adds a {@link Horizon}. It needs no upgrade: only the entries and snapshots that have a horizon use it, and so a
     * cluster never does.
     */
    public static final int WITH_HORIZON = 3;

    public static final int NEWEST = WITH_HORIZON;

    private LogFormat() {}
}
