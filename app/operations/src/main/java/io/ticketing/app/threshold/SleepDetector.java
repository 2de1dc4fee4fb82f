package io.ticketing.app.threshold;

/**
 * Tells when this machine slept. After a sleep what is known of a server is old, and looks as if everybody had waited all the
 * while, until its connection was found to be dead. One thread at a time.
 */
final class SleepDetector {
    /** Evaluations come four times a second; a busy machine may be late, but not by this much. */
    static final long SLEPT_NANOS = 5_000_000_000L;
    /** A connection that is dead has been found out by then. */
    static final long SETTLED_NANOS = 5_000_000_000L;

    private boolean hasChecked;
    private boolean isSettling;
    private long lastNanos;
    private long wokeNanos;

    /** Whether what is known may be judged at this instant, the next one after that of the call before. */
    boolean isAwake(long nowNanos) {
        if (hasChecked && nowNanos - lastNanos >= SLEPT_NANOS) {
            isSettling = true;
            wokeNanos = nowNanos;
        }
        hasChecked = true;
        lastNanos = nowNanos;
        isSettling = isSettling && nowNanos - wokeNanos < SETTLED_NANOS;
        return !isSettling;
    }
}
