package io.ticketing.app.operations.analysis.ledger;

import io.ticketing.app.operations.analysis.series.TimeWindow;

/**
 * The share of requests that fail while there is no incident. Unlike a ledger's calm time, it includes the short stalls in
 * which the usual failures happen. This class is not thread-safe.
 */
final class UsualFailures {
    private static final long MINUTE = TimeWindow.MINUTE.nanos();

    /** Older minutes fade, so that the share follows the last hour or so in which there was traffic. */
    private static final double KEPT_PER_MINUTE = 1 - MINUTE / (double) TimeWindow.HOUR.nanos();

    /** A minute counts with at most this share, so that one crash does not hide the trouble of the next hour. */
    private static final double MAX_SHARE = 0.05;

    /** A sample may have lacked this many failures by chance. Statisticians call that the rule of three. */
    private static final int UNSEEN_FAILURES = 3;

    private double olderFailures;
    private double olderRequests;
    private long minute;
    private long failures;
    private long requests;
    private long incidentUntilNanos = Long.MIN_VALUE;
    private LearnedPeriod learned = LearnedPeriod.NONE;

    /** Takes the slots in the order of their time. */
    void learn(long slotNanos, Tally slot) {
        long asked = slot.unexpected().givenUp() + slot.get(Item.GRANTS);
        if (slotNanos <= incidentUntilNanos || learned.contains(slotNanos) || asked == 0) {
            return;
        }
        if (Math.floorDiv(slotNanos, MINUTE) != minute) {
            olderFailures = KEPT_PER_MINUTE * allFailures();
            olderRequests = KEPT_PER_MINUTE * allRequests();
            minute = Math.floorDiv(slotNanos, MINUTE);
            failures = 0;
            requests = 0;
        }
        failures += slot.unexpected().givenUp();
        requests += asked;
    }

    void skipUntil(long nanos) {
        incidentUntilNanos = Math.max(incidentUntilNanos, nanos);
    }

    void merge(UsualFailures other) {
        olderFailures += other.allFailures();
        olderRequests += other.allRequests();
        skipUntil(other.incidentUntilNanos);
    }

    /** Takes the counts of a journal's entry, if they are from more requests. */
    void recall(double failed, double asked, LearnedPeriod period) {
        if (asked > allRequests()) {
            olderFailures = Math.min(failed, MAX_SHARE * asked);
            olderRequests = asked;
            failures = 0;
            requests = 0;
            learned = period;
        }
    }

    double highestLikelyShare() {
        return (allFailures() + UNSEEN_FAILURES) / (allRequests() + UNSEEN_FAILURES);
    }

    double allFailures() {
        return olderFailures + Math.min((double) failures, MAX_SHARE * (double) requests);
    }

    double allRequests() {
        return olderRequests + (double) requests;
    }
}
