package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.account.Charges;
import io.ticketing.app.operations.analysis.account.HoldRecord;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import java.util.LongSummaryStatistics;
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
        return times.getCount() >= MIN_OCCURRENCES
                && times.getMax() - times.getMin() >= MIN_SPAN_NANOS
                && isRecent(times, now);
    }

    /** Returns whether such holds keep coming. The sample has older ones too, which say nothing about the present harm. */
    static boolean keepComing(Charges charges, CheckRound now) {
        return isRecent(
                charges.holds().stream().mapToLong(HoldRecord::untilNanos).summaryStatistics(), now);
    }

    private static boolean isRecent(LongSummaryStatistics times, CheckRound now) {
        long meanNanos = (times.getMax() - times.getMin()) / Math.max(1, times.getCount() - 1);
        return now.isWithin(Math.max(MIN_PAUSE_NANOS, 3 * meanNanos), times.getMax());
    }
}
