package io.ticketing.server.cluster;

/**
 * Decides how long the leader waits to fill its next log entry.
 *
 * <p>Clients that have just been answered tend to send their next request immediately. If the entry were proposed with
 * the first of those requests, all the others would wait for the following entry, and the log would need twice as many
 * entries. So the leader waits briefly, until it has received as many requests as it sent replies. If the requests do
 * not come, for example because clients hold their locks for a while, the policy backs off and soon hardly ever waits.
 */
final class BatchingPolicy {
    /**
     * The shortest time limit for the leader's wait for more requests to fill a log entry. The limit is normally the
     * latency of the last entry, which is what an extra entry would cost.
     */
    static final long MIN_LINGER_NANOS = 1_000_000L;
    /** The longest time that the leader waits for more requests to fill a log entry. */
    static final long MAX_LINGER_NANOS = 3_000_000L;
    /**
     * After a log entry that produced fewer replies than this, the leader does not wait for more requests to fill the
     * next entry, because the gain would be too small.
     */
    static final int WORTHWHILE_ANSWERS = 4;

    private static final int MAX_SKIPPED_ENTRIES = 64;

    private int answers;
    private int requests;
    private long untilNanos;
    private boolean isWaiting;
    private int entriesToSkip;
    private int entriesSkipped;

    /**
     * Records that an entry was applied {@code entryNanos} after it was proposed, and that it produced {@code count}
     * replies.
     */
    void onReplies(int count, long entryNanos, long nowNanos) {
        answers = count;
        requests = 0;
        untilNanos = nowNanos + Math.clamp(entryNanos, MIN_LINGER_NANOS, MAX_LINGER_NANOS);
        isWaiting = count >= WORTHWHILE_ANSWERS && isItsTurn();
    }

    private boolean isItsTurn() {
        if (entriesSkipped >= entriesToSkip) {
            entriesSkipped = 0;
            return true;
        }
        entriesSkipped++;
        return false;
    }

    /** Records that a request arrived. */
    void onRequest() {
        requests++;
    }

    /** Returns whether the wait for more requests is over, so that the next log entry may be proposed. */
    boolean isDone(long nowNanos) {
        if (!isWaiting) {
            return true;
        }
        if (requests >= answers) {
            isWaiting = false;
            entriesToSkip = 0;
        } else if (nowNanos - untilNanos >= 0) {
            isWaiting = false;
            entriesToSkip = requests * 2 >= answers ? 0 : Math.min(MAX_SKIPPED_ENTRIES, 2 * entriesToSkip + 1);
        }
        return !isWaiting;
    }

    /** Returns the time at which the current wait for more requests ends at the latest. */
    long untilNanos() {
        return untilNanos;
    }
}
