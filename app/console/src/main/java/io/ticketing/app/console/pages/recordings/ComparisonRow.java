package io.ticketing.app.console.pages.recordings;

import io.ticketing.app.operations.recording.compare.Comparison;
import io.ticketing.app.operations.recording.compare.Totals;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The statistics of one key, or of all keys if {@code key} is empty, in the displayed recording and in the other one.
 */
record ComparisonRow(Optional<Key> key, Totals shown, Totals other) {
    /** Returns the row for all keys, followed by the keys that differ most. */
    static List<ComparisonRow> of(Comparison comparison) {
        ComparisonRow all = new ComparisonRow(
                Optional.empty(), comparison.first().all(), comparison.second().all());
        Stream<ComparisonRow> keys = comparison.keyTotals().stream()
                .map(key -> new ComparisonRow(Optional.of(key.key()), key.first(), key.second()));
        return Stream.concat(Stream.of(all), keys).toList();
    }
}
