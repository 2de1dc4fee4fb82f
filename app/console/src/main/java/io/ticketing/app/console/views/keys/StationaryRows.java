package io.ticketing.app.console.views.keys;

import io.ticketing.protocol.Key;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps some rows at their positions when the table is sorted again: the selected row, the row under the pointer, the
 * busy keys that a search has found and, for a while after the user has moved in the table, all rows down to the bottom
 * of the viewport. These rows stay even if their keys are gone. Use this class only on the JavaFX thread.
 */
final class StationaryRows {
    static final int NO_ROW = -1;
    private static final long HOLD_NANOS = 3_000_000_000L;

    /** Busy keys keep their positions among this many rows. Looking through a million would stall the window. */
    private static final int STEADY_ROWS = 200;

    private final LongSupplier nanoTime;
    private int pointedAt = NO_ROW;
    private int heldRows;
    private long heldUntilNanos;

    StationaryRows(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * Holds the given number of rows from the top in place for a few seconds, because the user has moved in the table.
     */
    void hold(int rows) {
        heldRows = rows;
        heldUntilNanos = nanoTime.getAsLong() + HOLD_NANOS;
    }

    void pointAt(int index) {
        pointedAt = index;
    }

    /**
     * Fills the empty list {@code next} with the sorted rows, arranged around the rows that keep their positions. A
     * kept row moves up only if too few rows remain to fill the positions above it.
     *
     * @param current maps a displayed row to the row that now represents its key
     */
    void arrange(
            RowList shown,
            OrderedRows ordered,
            @Nullable Key selected,
            UnaryOperator<KeyRow> current,
            List<KeyRow> next) {
        List<KeyRow> sorted = ordered.rows();
        List<Key> pinned = ordered.pinned().stream().map(KeyRow::key).toList();
        int held = nanoTime.getAsLong() - heldUntilNanos < 0 ? heldRows : 0;
        IntStream steady = IntStream.range(0, Math.min(shown.size(), STEADY_ROWS))
                .filter(place -> ordered.steady().contains(shown.get(place).key()));
        IntStream below = IntStream.concat(steady, IntStream.of(pointedAt, shown.indexOfKey(selected)))
                .filter(place -> place >= held)
                .sorted()
                .distinct();
        int[] places = IntStream.concat(IntStream.range(0, held), below)
                .filter(place -> place >= pinned.size() && place < shown.size())
                .filter(place -> !pinned.contains(shown.get(place).key()))
                .toArray();
        if (places.length == 0) {
            next.addAll(sorted);
            return;
        }
        List<KeyRow> staying =
                Arrays.stream(places).mapToObj(shown::get).map(current).toList();
        staying.forEach(row -> row.isStationary = true);

        int placed = 0;
        for (KeyRow row : sorted) {
            while (placed < places.length && places[placed] == next.size()) {
                next.add(staying.get(placed++));
            }
            if (!row.isStationary) {
                next.add(row);
            }
        }
        next.addAll(staying.subList(placed, places.length));
        staying.forEach(row -> row.isStationary = false);
    }
}
