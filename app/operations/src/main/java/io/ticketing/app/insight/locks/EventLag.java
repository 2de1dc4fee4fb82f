package io.ticketing.app.insight.locks;

/**
 * Whether events may be on their way still that the state of the keys is ahead of. After a lost connection all that
 * happened meanwhile comes late, and until then nothing may be concluded from both together. Instants are local monotonic.
 */
final class EventLag {
    private static final long SECOND = 1_000_000_000L;
    private static final long LATE_NANOS = 2 * SECOND;
    /** Whatever is late comes in one go, with pauses no longer than this. */
    private static final long PAUSE_NANOS = 5 * SECOND;

    private boolean isHeard = true;
    private boolean hasChecked;
    private final Grace late = new Grace();
    private final Grace reconnected = new Grace();
    private final Grace unsure = new Grace();
    private final Grace awake = new Grace();

    /** A time that began at some instant, if it ever did. */
    private static final class Grace {
        private boolean lasts;
        private long endNanos;

        void begin(long nowNanos, long nanos) {
            lasts = true;
            endNanos = nowNanos + nanos;
        }

        boolean lasts(long nowNanos) {
            lasts = lasts && nowNanos - endNanos < 0;
            return lasts;
        }

        void end() {
            lasts = false;
        }
    }

    /** The newest event that has come, and when it came. */
    void came(long eventNanos, long nowNanos) {
        if (nowNanos - eventNanos > LATE_NANOS) {
            late.begin(nowNanos, PAUSE_NANOS);
        } else {
            late.end();
        }
    }

    /** The state was read anew; what happened before may follow. */
    void stateRead(long nowNanos) {
        unsure.begin(nowNanos, LATE_NANOS);
    }

    /** Whether the server is heard at all. */
    void link(boolean isHeardNow, long nowNanos) {
        if (isHeardNow && !isHeard) {
            reconnected.begin(nowNanos, LATE_NANOS);
        }
        isHeard = isHeardNow;
    }

    /** Whether holders are known that the events have not come to yet. */
    boolean isApart(long nowNanos) {
        return !isHeard || late.lasts(nowNanos) || reconnected.lasts(nowNanos);
    }

    /**
     * Whether an end that was not seen may be seen yet. Asked every second at most, unless this program stood still, as with
     * a machine that slept.
     */
    boolean isUnsure(long nowNanos) {
        if (hasChecked && !awake.lasts(nowNanos)) {
            unsure.begin(nowNanos, LATE_NANOS);
        }
        hasChecked = true;
        awake.begin(nowNanos, PAUSE_NANOS);
        return isApart(nowNanos) || unsure.lasts(nowNanos);
    }

    void clear() {
        late.end();
        unsure.end();
    }
}
