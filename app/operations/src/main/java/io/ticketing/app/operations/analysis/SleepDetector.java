package io.ticketing.app.operations.analysis;

/**
 * Detects that this machine has been asleep. After a sleep, the server's state is stale and every waiter seems to have
 * waited the whole time, until the connection is found to be dead. This class is not thread-safe.
 */
final class SleepDetector {
    /**
     * A pause between evaluations that indicates a sleep. Evaluations run four times a second; a busy machine may delay
     * them, but not by this much.
     */
    static final long SLEPT_NANOS = 5_000_000_000L;
    /** How long evaluation is suspended after a sleep. A dead connection has been detected by then. */
    static final long SETTLED_NANOS = 5_000_000_000L;

    private boolean hasChecked;
    private boolean isSettling;
    private long lastNanos;
    private long wokeNanos;

    /**
     * Returns whether the known state may be evaluated now. Call this method once for each evaluation, in order of
     * time.
     */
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
