package io.ticketing.app.operations.recording.compare;

import io.ticketing.protocol.Key;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The event counts and durations of one key in each of two recordings. */
public record KeyTotals(Key key, Totals first, Totals second) {
    /**
     * Returns the totals (event counts and durations) of every key that has events in either recording and whose totals
     * are known in both. The keys whose 99th-percentile wait times differ most come first; ties are ordered by the
     * difference in their counts.
     */
    public static List<KeyTotals> of(RecordingTotals first, RecordingTotals second) {
        return Stream.concat(first.byKey().keySet().stream(), second.byKey().keySet().stream())
                .distinct()
                .filter(key -> first.hasTotalsOf(key) && second.hasTotalsOf(key))
                .map(key -> new KeyTotals(
                        key,
                        first.byKey().getOrDefault(key, Totals.NONE),
                        second.byKey().getOrDefault(key, Totals.NONE)))
                .sorted(Comparator.comparingLong(KeyTotals::waitDifference)
                        .thenComparingLong(KeyTotals::countDifference)
                        .reversed()
                        .thenComparing(KeyTotals::key))
                .toList();
    }

    private long waitDifference() {
        return Math.abs(first.waitP99Millis() - second.waitP99Millis());
    }

    private long countDifference() {
        return Math.abs(first.grants() - second.grants())
                + Math.abs(first.timeOuts() - second.timeOuts())
                + Math.abs(first.busy() - second.busy())
                + Math.abs(first.expiries() - second.expiries());
    }
}
