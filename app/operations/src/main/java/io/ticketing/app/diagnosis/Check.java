package io.ticketing.app.diagnosis;

import io.ticketing.app.insight.locks.LockListener;

/**
 * Detects one kind of problem. A check that needs individual events also overrides the methods of {@link LockListener}.
 */
interface Check extends LockListener {
    /** One second in nanoseconds. Checks define their durations as multiples of this constant. */
    long SECOND = 1_000_000_000L;

    FindingKind kind();

    /** Reports the symptoms that are present now. This method is called about once a second. */
    void examine(CheckRound now);

    /**
     * Returns whether the check depends on keys and events. While no keys and events arrive, the findings of such a
     * check neither begin nor end.
     */
    default boolean needsKeys() {
        return true;
    }

    /** Returns how long a symptom may be absent before its finding ends. */
    default long lingerNanos() {
        return 0;
    }
}
