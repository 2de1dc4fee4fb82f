package io.ticketing.app.insight.contention;

import io.ticketing.app.insight.series.Series;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Optional;

/**
 * How many waited for which keys over the time of a {@link TimeWindow}. Every wait is in exactly one row for each of its keys. Immutable.
 *
 * @param rows by name, {@value #MAX_ROWS} at most
 */
public record HeatMap(List<Row> rows) {
    /** Where more keys were waited for, all but the hottest are put together by prefix. */
    public static final int MAX_ROWS = 24;

    public static final HeatMap NONE = new HeatMap(List.of());

    /**
     * A key, or the keys of a prefix that have no row of their own.
     *
     * @param name the key or the prefix, unescaped; the empty prefix stands for all other keys
     * @param waiters the average number of waiters in each slot
     * @param hottest for each slot the key that was waited for most; empty where nobody waited
     */
    public record Row(String name, boolean isPrefix, Series waiters, List<Optional<Key>> hottest) {}
}
