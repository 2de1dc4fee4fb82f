package io.ticketing.server.cluster;

/**
 * When a leader's next entry is full enough. Clients that were answered tend to ask again at once; an entry that leaves with the
 * first of them makes all others wait for the one after, and twice as many entries for the same decisions. So it waits until
 * as many requests have come as answers went out, for a moment at most. Where they do not come back, as those of people and of
 * clients that hold what they got, it soon waits hardly ever.
 */
final class BatchingPolicy {
    /** The moment is as long as the last entry took, since that is what a further one would cost; but no shorter than this, */
    static final long MOMENT_NANOS = 1_000_000L;
    /** and no longer than this. */
    static final long LONGEST_MOMENT_NANOS = 3_000_000L;
    /** Fewer are not worth a wait. */
    static final int WORTHWHILE_ANSWERS = 4;

    private static final int MAX_PASSED_OVER = 64;

    private int answers;
    private int requests;
    private long untilNanos;
    private boolean isWaiting;
    private int passOver;
    private int passed;

    /** So many answers went out, of an entry that had been on its way for so long. */
    void answered(int count, long entryNanos, long nowNanos) {
        answers = count;
        requests = 0;
        untilNanos = nowNanos + Math.clamp(entryNanos, MOMENT_NANOS, LONGEST_MOMENT_NANOS);
        isWaiting = count >= WORTHWHILE_ANSWERS && isItsTurn();
    }

    private boolean isItsTurn() {
        if (passed >= passOver) {
            passed = 0;
            return true;
        }
        passed++;
        return false;
    }

    /** A request came. */
    void asked() {
        requests++;
    }

    /** Whether the next entry may leave. */
    boolean isDone(long nowNanos) {
        if (!isWaiting) {
            return true;
        }
        if (requests >= answers) {
            isWaiting = false;
            passOver = 0;
        } else if (nowNanos - untilNanos >= 0) {
            isWaiting = false;
            passOver = requests * 2 >= answers ? 0 : Math.min(MAX_PASSED_OVER, 2 * passOver + 1);
        }
        return !isWaiting;
    }

    /** When it will be done at the latest. */
    long untilNanos() {
        return untilNanos;
    }
}
