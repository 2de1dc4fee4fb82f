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
    /** A byte of the log costs a node more than two of a snapshot, both when it is written and at a start. */
    static final int SNAPSHOT_PER_LOG = 2;

    private long snapshotBytes;
    private long logBytes;
    private boolean isAsked;

    /**
     * An entry of this size was applied.
     *
     * @return whether to ask for a snapshot now: once until one is taken, and again if none is for as long once more
     */
    boolean applied(long bytes) {
        logBytes += Math.max(bytes, LEAST_ENTRY_BYTES);
        long due = Math.max(LOG_BYTES, snapshotBytes / SNAPSHOT_PER_LOG);
        if (logBytes < (isAsked ? 2 * due : due)) {
            return false;
        }
        logBytes = isAsked ? due : logBytes;
        isAsked = true;
        return true;
    }

    /** A snapshot of this size holds all that was applied. */
    void taken(long bytes) {
        snapshotBytes = bytes;
        logBytes = 0;
        isAsked = false;
    }
}
