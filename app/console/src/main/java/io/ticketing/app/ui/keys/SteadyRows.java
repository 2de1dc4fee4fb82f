package io.ticketing.app.ui.keys;

import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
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
     * The sorted rows around those that stay; these move up only when there are too few to stand above them.
     *
     * @param current the row that the key of a shown one has by now
     */
    KeyRow[] arrange(List<KeyRow> shown, KeyRow[] sorted, @Nullable Key selected, UnaryOperator<KeyRow> current) {
        int held = nanoTime.getAsLong() - heldUntilNanos < 0 ? heldRows : 0;
        Map<Key, Integer> places = new LinkedHashMap<>();
        for (int i = 0; i < shown.size(); i++) {
            if (i < held
                    || i == pointedAt
                    || (selected != null && selected.equals(shown.get(i).key()))) {
                places.put(shown.get(i).key(), i);
            }
        }
        if (places.isEmpty()) {
            return sorted;
        }
        Iterator<KeyRow> others = Arrays.stream(sorted)
                .filter(row -> !places.containsKey(row.key()))
                .iterator();
        List<KeyRow> next = new ArrayList<>(sorted.length);
        for (int place : places.values()) {
            while (next.size() < place && others.hasNext()) {
                next.add(others.next());
            }
            next.add(current.apply(shown.get(place)));
        }
        others.forEachRemaining(next::add);
        return next.toArray(KeyRow[]::new);
    }
}
