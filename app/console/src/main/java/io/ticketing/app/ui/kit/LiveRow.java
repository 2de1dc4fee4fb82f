package io.ticketing.app.ui.kit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** An item of a {@link LiveTable} that stays while its value changes, and so keeps place and selection. On the JavaFX thread. */
public final class LiveRow<V> {
    private V value;

    private LiveRow(V value) {
        this.value = value;
    }

    /** As last seen. */
    public V value() {
        return value;
    }

    /** The rows of these values in their order; one that is known by its identity is updated and used again. */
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

    /** What these rows stand for now. */
    public static <V> List<V> values(List<LiveRow<V>> rows) {
        return rows.stream().map(LiveRow::value).toList();
    }
}
