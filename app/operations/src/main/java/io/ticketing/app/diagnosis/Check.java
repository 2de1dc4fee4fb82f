package io.ticketing.app.diagnosis;

import io.ticketing.app.insight.locks.LockListener;

/** Recognises one kind of trouble. A check that needs single events overrides the methods of {@link LockListener} too. */
interface Check extends LockListener {
    /** One second in nanoseconds, the unit in which checks state their times. */
    long SECOND = 1_000_000_000L;

    FindingKind kind();

    /** Reports the symptoms of this instant. It is called about once a second. */
    void examine(Examination now);

    /** Returns whether it reads keys and events. While those do not come, its findings neither begin nor end. */
    default boolean needsKeys() {
        return true;
    }

    /** Returns for how long a symptom may stay away before its episode has ended. */
    default long lingerNanos() {
        return 0;
    }
}
