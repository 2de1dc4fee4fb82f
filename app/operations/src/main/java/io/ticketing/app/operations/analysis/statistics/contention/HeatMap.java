package io.ticketing.app.operations.analysis.statistics.contention;

import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Optional;

/**
 * The number of waiters for each key over a {@link TimeWindow}. A wait is counted in one row for each of its keys,
 * but a row with less than a second of waiting is left out. Instances are immutable.
 *
 * @param rows at most {@value #MAX_ROWS} rows, sorted by name
 */
public record HeatMap(List<Row> rows) {
    /** The maximum number of rows. If more keys had waiters, all but the most contended keys are grouped by pattern. */
    public static final int MAX_ROWS = 24;

    public static final HeatMap NONE = new HeatMap(List.of());

    /**
     * A row of the heat map for one key, or for all keys of a pattern that have no row of their own.
     *
     * @param name the key or the pattern, unescaped; an empty name means all other keys
     * @param waiters the average number of waiters in each time interval
     * @param hottest the key with the most waiting time in each interval; empty for intervals without waiters
     */
    public record Row(String name, boolean isPattern, Series waiters, List<Optional<Key>> hottest) {}
}
