package io.ticketing.app.console.kit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * An item of a {@link LiveTable} that stays the same object while its value changes, and so keeps its position and
 * selection. Use it only on the JavaFX thread.
 */
public final class LiveRow<V> {
    private V value;

    private LiveRow(V value) {
        this.value = value;
    }

    public V value() {
        return value;
    }

    /** Returns a row for each value, in order. A known row with the same identity is updated and reused. */
    public static <V> List<LiveRow<V>> updated(List<LiveRow<V>> known, List<V> values, Function<V, ?> identity) {
        Map<Object, LiveRow<V>> byIdentity = new HashMap<>();
        known.forEach(row -> byIdentity.put(identity.apply(row.value), row));
        List<LiveRow<V>> rows = new ArrayList<>();
        for (V value : values) {
            LiveRow<V> row = byIdentity.computeIfAbsent(identity.apply(value), _ -> new LiveRow<>(value));
            row.value = value;
            rows.add(row);
        }
        return rows;
    }

    /** Returns the current values of the rows. */
    public static <V> List<V> values(List<LiveRow<V>> rows) {
        return rows.stream().map(LiveRow::value).toList();
    }
}
