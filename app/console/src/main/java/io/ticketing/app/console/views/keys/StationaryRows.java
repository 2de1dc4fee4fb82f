package io.ticketing.app.console.views.keys;

import io.ticketing.protocol.Key;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps some rows at their positions when the table is sorted again: the selected row, the row under the pointer and,
 * for a while after the user has moved in the table, all rows down to the bottom of the viewport. These rows stay even
 * if their keys are gone. Use this class only on the JavaFX thread.
 */
final class StationaryRows {
    static final int NO_ROW = -1;
    private static final long HOLD_NANOS = 3_000_000_000L;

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
     * @param pinned the keys at the top of {@code sorted}, whose positions no other row may keep
     * @param current maps a displayed row to the row that now represents its key
     */
    void arrange(
            RowList shown,
            List<KeyRow> sorted,
            List<Key> pinned,
            @Nullable Key selected,
            UnaryOperator<KeyRow> current,
            List<KeyRow> next) {
        int held = nanoTime.getAsLong() - heldUntilNanos < 0 ? heldRows : 0;
        IntStream below = IntStream.of(pointedAt, shown.indexOfKey(selected))
                .filter(place -> place >= held)
                .sorted()
                .distinct();
        int[] places = IntStream.concat(IntStream.range(0, held), below)
                .filter(place -> place >= pinned.size() && place < shown.size())
                .filter(place -> !pinned.contains(shown.get(place).key()))
                .toArray();
        if (places.length == 0) {
            sorted.forEach(next::add);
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
