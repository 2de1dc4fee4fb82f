package io.ticketing.app.operations.analysis.incidents;

import java.time.Duration;
import java.util.List;

/** How often the same thing has happened in the last period, and in the one before. Instances are immutable. */
public record Trend(Count before, Count last) {
    /**
     * How often it was seen in one period.
     *
     * @param isWhole false if so much of the period is unknown that the count is only a lower bound
     */
    public record Count(long seen, boolean isWhole) {
        public boolean isUnknown() {
            return seen == 0 && !isWhole;
        }

        /** Three against two is chance, and so is 105 against 100. */
        private boolean clearlyExceeds(Count other) {
            return other.isWhole && seen >= other.seen + 2 && 2 * seen >= 3 * other.seen;
        }
    }

    public boolean hasRisen() {
        return last.clearlyExceeds(before);
    }

    public boolean hasFallen() {
        return before.clearlyExceeds(last);
    }

    /** Two periods of the local monotonic clock, of which the second ends now. */
    public record Periods(long fromNanos, long middleNanos, boolean isBeforeWhole, boolean isLastWhole) {
        /** A restart or a maintenance must not cost a week its trend. */
        private static final double MAY_BE_MISSING = 0.05;

        /** Returns the periods of this length. Nothing is known of the time before {@code knownNanos}, or of the gaps. */
        public static Periods of(Duration length, long nowNanos, long knownNanos, List<WatchedTime.Period> gaps) {
            long middleNanos = nowNanos - length.toNanos();
            long fromNanos = middleNanos - length.toNanos();
            return new Periods(
                    fromNanos,
                    middleNanos,
                    isWhole(fromNanos, middleNanos, knownNanos, gaps),
                    isWhole(middleNanos, nowNanos, knownNanos, gaps));
        }

        private static boolean isWhole(
                long fromNanos, long untilNanos, long knownNanos, List<WatchedTime.Period> gaps) {
            long firstNanos = Math.clamp(knownNanos, fromNanos, untilNanos);
            long missingNanos = firstNanos - fromNanos;
            for (WatchedTime.Period gap : gaps) {
                missingNanos +=
                        Math.max(0, Math.min(gap.untilNanos(), untilNanos) - Math.max(gap.sinceNanos(), firstNanos));
            }
            return missingNanos <= MAY_BE_MISSING * (untilNanos - fromNanos);
        }

        Trend trendOf(List<Past> alike) {
            long inBoth =
                    alike.stream().filter(row -> row.untilNanos() >= fromNanos).count();
            long inLast = alike.stream()
                    .filter(row -> row.untilNanos() >= middleNanos)
                    .count();
            boolean isKept = !alike.getFirst().isMereNotice();
            return new Trend(
                    new Count(inBoth - inLast, isKept && isBeforeWhole), new Count(inLast, isKept && isLastWhole));
        }
    }
}
