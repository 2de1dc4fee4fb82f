package io.ticketing.app.operations.analysis.ledger;

import java.util.concurrent.TimeUnit;

/**
 * The period from which a journal's entry was learned. Its events are not learned from again. Times are from the local
 * monotonic clock.
 */
public record LearnedPeriod(long sinceNanos, long untilNanos) {
    public static final LearnedPeriod NONE = new LearnedPeriod(Long.MAX_VALUE, Long.MIN_VALUE);

    /** Values that have not held for this long are handed on no further, or a changed application would be in trouble for ever. */
    public static final long OUTDATED_AFTER_NANOS = TimeUnit.DAYS.toNanos(1);

    public boolean contains(long nanos) {
        return sinceNanos <= nanos && nanos <= untilNanos;
    }

    /** Returns the shortest period that contains both. */
    public LearnedPeriod and(LearnedPeriod other) {
        return new LearnedPeriod(Math.min(sinceNanos, other.sinceNanos), Math.max(untilNanos, other.untilNanos));
    }
}
