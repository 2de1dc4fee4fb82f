package io.ticketing.app.ui.recordings;

import io.ticketing.app.compare.Comparison;
import io.ticketing.app.insight.contention.Totals;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The statistics of one key, or of all keys if {@code key} is empty, in the displayed recording and in the other one.
 */
record FiguresRow(Optional<Key> key, Totals shown, Totals other) {
    /** Returns the row for all keys, followed by the keys that differ most. */
    static List<FiguresRow> of(Comparison comparison) {
        FiguresRow all = new FiguresRow(
                Optional.empty(), comparison.first().all(), comparison.second().all());
        Stream<FiguresRow> keys = comparison.figures().stream()
                .map(key -> new FiguresRow(Optional.of(key.key()), key.first(), key.second()));
        return Stream.concat(Stream.of(all), keys).toList();
    }
}
