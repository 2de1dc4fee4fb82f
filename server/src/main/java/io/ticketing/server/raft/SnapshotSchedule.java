package io.ticketing.server.raft;

/**
 * When the log has grown enough for a snapshot, so that a node reads little at its start however much one entry holds. A large
 * snapshot takes long to write, and is worth it only for a longer log. Used on the thread that applies entries.
 */
final class SnapshotSchedule {
    /** After a power cut nobody is served until a cold JVM has applied this much. */
    static final long LOG_BYTES = 4L << 20;
    /** However small an entry is, Ratis takes as long to hand it over as the replica takes for so many bytes. */
    private static final long LEAST_ENTRY_BYTES = 1_024;
    /** A start applies a log of half its snapshot's size, and what came while that was written. */
    static final int SNAPSHOT_PER_LOG = 2;

    private long logBytes;

    /** An entry of this size was applied. */
    void applied(long bytes) {
        logBytes += Math.max(bytes, LEAST_ENTRY_BYTES);
    }

    /** Whether one is due, if the last had this size. */
    boolean isDue(long snapshotBytes) {
        return logBytes >= Math.max(LOG_BYTES, snapshotBytes / SNAPSHOT_PER_LOG);
    }

    /** One of all that was applied is begun, or was loaded. If nothing comes of it, the next is due after as much log again. */
    void begun() {
        logBytes = 0;
    }
}
