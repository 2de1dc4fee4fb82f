package io.ticketing.app.operations.analysis.locks;

/**
 * Tracks whether the server's stream of events may be lagging behind its stream of key states. After a lost connection,
 * the events of the time without a connection arrive late. Until they have arrived, no conclusions may be drawn from
 * combining the two streams. Times are from the local monotonic clock.
 */
final class EventLag {
    private static final long SECOND = 1_000_000_000L;
    static final long LATE_NANOS = 2 * SECOND;
    /** Late events arrive in one burst, with pauses no longer than this. */
    private static final long PAUSE_NANOS = 5 * SECOND;

    private boolean isConnected = true;
    private boolean hasChecked;
    private final Grace late = new Grace();
    private final Grace reconnected = new Grace();
    private final Grace unsure = new Grace();
    private final Grace awake = new Grace();

    /** A timer that runs for a given duration once it has been started. */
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

    /** Records the time of the newest event and the time at which it arrived. */
    void eventArrived(long eventNanos, long nowNanos) {
        if (nowNanos - eventNanos > LATE_NANOS) {
            late.begin(nowNanos, PAUSE_NANOS);
        } else {
            late.end();
        }
    }

    /** Records that all keys were read from the server again. Events from before that moment may still follow. */
    void stateRead(long nowNanos) {
        unsure.begin(nowNanos, LATE_NANOS);
    }

    /** Records whether the server is currently responding. */
    void setConnected(boolean isHeardNow, long nowNanos) {
        if (isHeardNow && !isConnected) {
            reconnected.begin(nowNanos, LATE_NANOS);
        }
        isConnected = isHeardNow;
    }

    /** Returns whether the reported keys may have holders whose grant events have not arrived yet. */
    boolean isLagging(long nowNanos) {
        return !isConnected || isCatchingUp(nowNanos);
    }

    /** Returns whether the server responds, but earlier events are still arriving or may be about to. */
    boolean isCatchingUp(long nowNanos) {
        return isConnected && (late.lasts(nowNanos) || reconnected.lasts(nowNanos));
    }

    /**
     * Returns whether the missing end event of a hold or wait may still arrive. This method is called regularly, so a
     * long pause between calls means that this process was suspended, for example because the machine slept.
     */
    boolean mayStillArrive(long nowNanos) {
        if (hasChecked && !awake.lasts(nowNanos)) {
            unsure.begin(nowNanos, LATE_NANOS);
        }
        hasChecked = true;
        awake.begin(nowNanos, PAUSE_NANOS);
        return isLagging(nowNanos) || unsure.lasts(nowNanos);
    }

    void clear() {
        late.end();
        unsure.end();
    }
}
