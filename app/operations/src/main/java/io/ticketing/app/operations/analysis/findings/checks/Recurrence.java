package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.series.TimeWindow;
import java.util.stream.LongStream;

/** The rule by which single occurrences, each of which is over quickly, add up to trouble that lasts. */
final class Recurrence {
    static final long WINDOW_NANOS = TimeWindow.FIVE_MINUTES.nanos();

    /** Two occurrences may be a coincidence. */
    private static final int MIN_OCCURRENCES = 3;

    private static final long MIN_SPAN_NANOS = 5 * Check.SECOND;
    private static final long MIN_PAUSE_NANOS = 30 * Check.SECOND;

    private Recurrence() {}

    /** Returns whether something has happened again and again, and has not paused for three times its mean interval. */
    static boolean goesOn(LongStream occurrenceNanos, CheckRound now) {
        var times = occurrenceNanos.summaryStatistics();
        long spanNanos = times.getMax() - times.getMin();
        return times.getCount() >= MIN_OCCURRENCES
                && spanNanos >= MIN_SPAN_NANOS
                && now.isWithin(Math.max(MIN_PAUSE_NANOS, 3 * spanNanos / (times.getCount() - 1)), times.getMax());
    }
}
