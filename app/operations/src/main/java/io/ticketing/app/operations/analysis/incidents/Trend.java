package io.ticketing.app.operations.analysis.incidents;

import java.time.Duration;
import java.util.List;

/** How often the same thing has happened in the last period, and in the one before. Instances are immutable. */
public record Trend(Count before, Count last) {
    /** How much of a period is known. */
    public enum Coverage {
        WHOLE,
        /** At most a hundredth is missing, as after a restart of the monitor. */
        NEARLY,
        /** The count is only a lower bound. */
        PART
    }

    public record Count(long seen, Coverage coverage) {
        public boolean isUnknown() {
            return seen == 0 && coverage == Coverage.PART;
        }

        /** Three against two is chance, and so is 105 against 100. */
        private boolean clearlyExceeds(Count other) {
            return other.coverage != Coverage.PART && seen >= other.seen + 2 && 2 * seen >= 3 * other.seen;
        }
    }

    public boolean hasRisen() {
        return last.clearlyExceeds(before);
    }

    public boolean hasFallen() {
        return before.clearlyExceeds(last);
    }

    /** Two periods of the local monotonic clock, of which the second ends now. */
    public record Periods(long fromNanos, long middleNanos, Coverage before, Coverage last) {
        /** Returns the periods of this length. Nothing is known of the time before {@code knownNanos}, or of the gaps. */
        public static Periods of(Duration length, long nowNanos, long knownNanos, List<WatchedTime.Period> gaps) {
            long middleNanos = nowNanos - length.toNanos();
            long fromNanos = middleNanos - length.toNanos();
            return new Periods(
                    fromNanos,
                    middleNanos,
                    coverage(fromNanos, middleNanos, knownNanos, gaps),
                    coverage(middleNanos, nowNanos, knownNanos, gaps));
        }

        private static Coverage coverage(
                long fromNanos, long untilNanos, long knownNanos, List<WatchedTime.Period> gaps) {
            long firstNanos = Math.clamp(knownNanos, fromNanos, untilNanos);
            long missingNanos = firstNanos - fromNanos;
            for (WatchedTime.Period gap : gaps) {
                missingNanos +=
                        Math.max(0, Math.min(gap.untilNanos(), untilNanos) - Math.max(gap.sinceNanos(), firstNanos));
            }
            if (missingNanos == 0) {
                return Coverage.WHOLE;
            }
            return missingNanos <= (untilNanos - fromNanos) / 100 ? Coverage.NEARLY : Coverage.PART;
        }

        Trend trendOf(List<Past> alike) {
            long inBoth =
                    alike.stream().filter(row -> row.untilNanos() >= fromNanos).count();
            long inLast = alike.stream()
                    .filter(row -> row.untilNanos() >= middleNanos)
                    .count();
            boolean isKept = !alike.getFirst().isMereNotice();
            return new Trend(
                    new Count(inBoth - inLast, isKept ? before : Coverage.PART),
                    new Count(inLast, isKept ? last : Coverage.PART));
        }
    }
}
