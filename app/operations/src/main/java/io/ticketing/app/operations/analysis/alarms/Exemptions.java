package io.ticketing.app.operations.analysis.alarms;

import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;

/** The waits and expiries that are normal for a key's use, and that a default threshold therefore leaves out. */
interface Exemptions {
    /** Takes a threshold literally. */
    Exemptions NONE = new Exemptions() {};

    /** Returns whether this many waiters are normal for the key, however long they wait. */
    default boolean areStandbys(Key key, int waiters) {
        return false;
    }

    /** Returns the longest hold that was declared to be normal, or 0. */
    default long declaredHoldNanos(Key key) {
        return 0;
    }

    default boolean isMeantToExpire(ReportedEvent expiry) {
        return false;
    }

    /** Returns a value that is equal for the expiries that {@link #isMeantToExpire} judges alike. */
    default Object groupOf(ReportedEvent expiry) {
        return this;
    }
}
