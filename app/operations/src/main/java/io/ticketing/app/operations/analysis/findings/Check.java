package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.locks.LockListener;

/**
 * Detects one kind of problem. A check that needs individual events also overrides the methods of {@link LockListener}.
 */
interface Check extends LockListener {
    /** One second in nanoseconds. Checks define their durations as multiples of this constant. */
    long SECOND = 1_000_000_000L;

    FindingKind kind();

    /**
     * Reports to {@code now} every problem of this check's kind that is present at the moment. This method is called
     * about once a second.
     */
    void examine(CheckRound now);

    /**
     * Returns whether the check depends on the server's keys and lock events. While none of those arrive, the check is
     * skipped, and the problems that it has reported stay unchanged.
     */
    default boolean needsKeys() {
        return true;
    }

    /** Returns whether the check can run on what a relay sees, which includes neither Raft nor the server's limits. */
    default boolean worksThroughRelay() {
        return true;
    }

    /** Returns how long a problem still counts as active after the check has stopped reporting it. */
    default long lingerNanos() {
        return 0;
    }
}
