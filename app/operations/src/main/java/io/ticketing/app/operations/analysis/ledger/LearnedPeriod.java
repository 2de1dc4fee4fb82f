package io.ticketing.app.operations.analysis.ledger;

/**
 * The period from which a journal's entry was learned. Its events are not learned from again. Times are from the local
 * monotonic clock.
 */
public record LearnedPeriod(long sinceNanos, long untilNanos) {
    public static final LearnedPeriod NONE = new LearnedPeriod(Long.MAX_VALUE, Long.MIN_VALUE);

    public boolean contains(long nanos) {
        return sinceNanos <= nanos && nanos <= untilNanos;
    }

    /** Returns the shortest period that contains both. */
    public LearnedPeriod and(LearnedPeriod other) {
        return new LearnedPeriod(Math.min(sinceNanos, other.sinceNanos), Math.max(untilNanos, other.untilNanos));
    }
}
