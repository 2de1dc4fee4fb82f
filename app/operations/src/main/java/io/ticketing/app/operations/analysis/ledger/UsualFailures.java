package io.ticketing.app.operations.analysis.ledger;

import io.ticketing.app.operations.analysis.series.TimeWindow;

/**
 * The share of requests that fail while there is no incident. Unlike a ledger's calm time, it includes the short stalls in
 * which the usual failures happen. This class is not thread-safe.
 */
final class UsualFailures {
    /** Older slots fade, so that the share follows the last hour or so in which there was traffic. */
    private static final double KEPT_PER_SLOT = 1 - Ledger.SLOT_NANOS / (double) TimeWindow.HOUR.nanos();

    /** A sample may have lacked this many failures by chance. Statisticians call that the rule of three. */
    private static final int UNSEEN_FAILURES = 3;

    private double failures;
    private double requests;
    private long incidentUntilNanos = Long.MIN_VALUE;

    void learn(long slotNanos, Tally slot) {
        if (slotNanos > incidentUntilNanos && slot.grantsAndFailures() > 0) {
            failures = KEPT_PER_SLOT * failures + (double) slot.harmfulFailures();
            requests = KEPT_PER_SLOT * requests + (double) slot.grantsAndFailures();
        }
    }

    void skipUntil(long nanos) {
        incidentUntilNanos = Math.max(incidentUntilNanos, nanos);
    }

    void merge(UsualFailures other) {
        failures += other.failures;
        requests += other.requests;
        skipUntil(other.incidentUntilNanos);
    }

    double highestLikelyShare() {
        return (failures + UNSEEN_FAILURES) / (requests + UNSEEN_FAILURES);
    }
}
