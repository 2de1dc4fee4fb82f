package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.locks.LockListener;

/**
 * Detects one kind of problem. A check that needs individual events also implements {@link LockListener}.
 */
public interface Check {
    /** One second in nanoseconds. Checks define their durations as multiples of this constant. */
    long SECOND = 1_000_000_000L;

    /**
     * Reports to {@code now} every problem of this check's kind that is present at the moment. This method is called
     * about once a second.
     */
    void examine(CheckRound now);
}
