package io.ticketing.server.raft;

/**
 * Decides when to take a snapshot, based on the bytes logged rather than the number of entries, so that a restart
 * replays little. A large snapshot takes long to write, so it is due only after a longer log. Use it only on the thread
 * that applies entries.
 */
final class SnapshotPolicy {
    /**
     * The minimum log growth between snapshots, in bytes. After a power failure, no client is served until a cold JVM
     * has replayed this much log.
     */
    static final long LOG_BYTES = 4L << 20;
    /**
     * A smaller entry counts as this many bytes of log growth, because Ratis' overhead per entry takes as long as
     * applying this many bytes.
     */
    private static final long MIN_ENTRY_BYTES = 1_024;
    /**
     * The next snapshot is not due until the log has grown by the last snapshot's size divided by this number. So a
     * restart replays a log of up to half the snapshot's size, plus what was appended while the snapshot was being
     * written.
     */
    static final int SNAPSHOT_PER_LOG = 2;

    private long logBytes;

    /** Records that an entry of this size was applied. */
    void applied(long bytes) {
        logBytes += Math.max(bytes, MIN_ENTRY_BYTES);
    }

    /** Returns whether a snapshot is due, given the size of the previous one. */
    boolean isDue(long snapshotBytes) {
        return logBytes >= Math.max(LOG_BYTES, snapshotBytes / SNAPSHOT_PER_LOG);
    }

    /**
     * Records that a snapshot was started or loaded. If writing it fails, the next one is due after the same amount of
     * log again.
     */
    void begun() {
        logBytes = 0;
    }
}
