package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.state.keys.KeyPattern;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.stream.LongStream;

/** Counts occurrences for as long as their finding lasts, although its check sees only those of the last minutes. */
final class RunningCounts {
    private static final int MAX_PATTERNS = 1_000;

    private final FindingKind kind;
    private final Map<KeyPattern, Count> counts = new BoundedMap<>(MAX_PATTERNS, true);

    /** The number of occurrences from one instant to another. */
    record Count(long total, long sinceNanos, long lastNanos) {}

    RunningCounts(FindingKind kind) {
        this.kind = kind;
    }

    /** Adds those of the instants that are new. If the pattern has no finding yet, the count starts at {@code sinceNanos}. */
    Count add(KeyPattern pattern, long sinceNanos, LongStream instants, CheckRound now) {
        Count none = new Count(0, sinceNanos, Long.MIN_VALUE);
        Count before = now.isActive(kind, pattern) ? counts.getOrDefault(pattern, none) : none;
        LongSummaryStatistics added =
                instants.filter(nanos -> nanos > before.lastNanos()).summaryStatistics();
        Count after = new Count(
                before.total() + added.getCount(), before.sinceNanos(), Math.max(before.lastNanos(), added.getMax()));
        counts.put(pattern, after);
        return after;
    }
}
