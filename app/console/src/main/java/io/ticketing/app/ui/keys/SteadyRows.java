package io.ticketing.app.ui.keys;

import io.ticketing.protocol.Key;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Which rows keep their places in a new order: the selected one, the one under the pointer and, for a while after somebody moved
 * in the table, all down to the end of the screen. They stay even when their keys go. On the JavaFX thread.
 */
final class SteadyRows {
    static final int NO_ROW = -1;
    private static final long HOLD_NANOS = 3_000_000_000L;

    private final LongSupplier nanoTime;
    private int pointedAt = NO_ROW;
    private int heldRows;
    private long heldUntilNanos;

    SteadyRows(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Somebody moved in the table, and can see no further than so many rows from its top. */
    void hold(int rows) {
        heldRows = rows;
        heldUntilNanos = nanoTime.getAsLong() + HOLD_NANOS;
    }

    void pointAt(int index) {
        pointedAt = index;
    }

    /**
     * Adds to the empty {@code next} the sorted rows around those that stay; these move up only when there are too few to stand above them.
     *
     * @param current the row that the key of a shown one has by now
     */
    void arrange(
            RowList shown,
            List<KeyRow> sorted,
            @Nullable Key selected,
            UnaryOperator<KeyRow> current,
            List<KeyRow> next) {
        int held = nanoTime.getAsLong() - heldUntilNanos < 0 ? heldRows : 0;
        IntStream below = IntStream.of(pointedAt, shown.placeOf(selected))
                .filter(place -> place >= held)
                .sorted()
                .distinct();
        int[] places = IntStream.concat(IntStream.range(0, held), below)
                .filter(place -> place < shown.size())
                .toArray();
        if (places.length == 0) {
            sorted.forEach(next::add);
            return;
        }
        List<KeyRow> staying =
                Arrays.stream(places).mapToObj(shown::get).map(current).toList();
        staying.forEach(row -> row.isSteady = true);

        int placed = 0;
        for (KeyRow row : sorted) {
            while (placed < places.length && places[placed] == next.size()) {
                next.add(staying.get(placed++));
            }
            if (!row.isSteady) {
                next.add(row);
            }
        }
        next.addAll(staying.subList(placed, places.length));
        staying.forEach(row -> row.isSteady = false);
    }
}
