package io.ticketing.app.operations.analysis.statistics.contention;

import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.locks.EndedSpan;
import io.ticketing.app.operations.analysis.locks.LockListener;
import io.ticketing.app.operations.analysis.locks.OpenWaits;
import io.ticketing.app.operations.analysis.locks.WaiterGroup;
import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes the heat map of waiters per key and time for one time window. Memory is bounded, but no waiting time is
 * lost: when there are too many keys, the less contended half is merged into one row per key prefix. Too many prefixes
 * are likewise merged into one row for all other keys.
 */
public final class HeatCounter implements LockListener {
    private static final String ALL_OTHERS = "";
    private static final String SEPARATORS = ":/.-_|#";

    /**
     * When there are too many keys for each to have a row in the heat map, a key keeps its own row if it has at least
     * this share of all waiting time.
     */
    private static final double HOT_SHARE = 0.02;

    private final Map<Key, HeatRow> byKey = new HashMap<>();
    private final Map<String, HeatRow> byPrefix = new HashMap<>();
    private final TimeWindow window;
    private final int limit;
    private final Coverage coverage;

    /**
     * Creates a counter.
     *
     * @param limit the maximum number of keys, and also of prefixes
     */
    public HeatCounter(TimeWindow window, int limit, Coverage coverage) {
        this.window = window;
        this.limit = limit;
        this.coverage = coverage;
    }

    /**
     * Returns the key up to the last separator before its first digit, for example {@code shop:order:} for
     * {@code shop:order:17:lines}. If no separator precedes the digit, the prefix ends just before the digit.
     */
    public static String prefixOf(Key key) {
        String text = key.text();
        int end = 0;
        for (int i = 0; i < text.length(); i++) {
            if (Character.isDigit(text.charAt(i))) {
                return text.substring(0, end > 0 ? end : i);
            }
            end = SEPARATORS.indexOf(text.charAt(i)) >= 0 ? i + 1 : end;
        }
        return text.substring(0, end);
    }

    @Override
    public void waitEnded(EndedSpan wait) {
        for (Key key : wait.span().keys()) {
            add(new WaiterGroup(key, 1, wait.span().fromNanos()), wait.span().toNanos());
        }
    }

    @Override
    public void unseenWaitsEnded(WaiterGroup group, long atNanos) {
        add(group, atNanos);
    }

    private void add(WaiterGroup group, long atNanos) {
        row(byKey, group.key()).add(group, atNanos, coverage);
        if (byKey.size() > limit) {
            for (Key key : hottestFirst(totals(byKey, atNanos)).skip(limit / 2).toList()) {
                prefixRow(byPrefix, prefixOf(key), atNanos).add(Objects.requireNonNull(byKey.remove(key)), atNanos);
            }
        }
    }

    /**
     * Returns the average number of the key's waiters in the heat map interval that contains this time. Only waits that
     * have ended are counted.
     */
    public double endedWaitersAt(Key key, long nanos) {
        HeatRow row = byKey.get(key);
        return row == null ? 0 : row.waitersAt(nanos);
    }

    /** Returns the length of one key's queue over time. */
    public Series queue(Key key, OpenWaits open, long nowNanos) {
        HeatRow row = new HeatRow(window);
        row.add(byKey.getOrDefault(key, new HeatRow(window)), nowNanos);
        open.of(new Subject.OfKey(key), nowNanos)
                .forEach(group -> row.add(group, coverage.toNanos(nowNanos), coverage));
        return row.waiters(coverage, nowNanos);
    }

    public HeatMap read(List<WaiterGroup> open, long nowNanos) {
        byKey.values().removeIf(row -> row.totalNanos(nowNanos) == 0);
        byPrefix.values().removeIf(row -> row.totalNanos(nowNanos) == 0);
        Set<Key> single = keysWithOwnRow(open, nowNanos);
        Map<Key, HeatRow> keys = new HashMap<>();
        Map<String, HeatRow> prefixes = new HashMap<>();
        Function<Key, HeatRow> rowOf =
                key -> single.contains(key) ? row(keys, key) : prefixRow(prefixes, prefixOf(key), nowNanos);
        byPrefix.forEach((prefix, row) -> row(prefixes, prefix).add(row, nowNanos));
        byKey.forEach((key, row) -> rowOf.apply(key).add(row, nowNanos));
        open.forEach(group -> rowOf.apply(group.key()).add(group, coverage.toNanos(nowNanos), coverage));
        shrink(prefixes, HeatMap.MAX_ROWS - keys.size(), nowNanos);

        List<HeatMap.Row> rows = new ArrayList<>();
        keys.forEach((key, row) -> rows.add(finished(key.text(), false, row, nowNanos)));
        prefixes.forEach((prefix, row) -> rows.add(finished(prefix, true, row, nowNanos)));
        rows.sort(
                Comparator.comparing((HeatMap.Row row) -> row.name().isEmpty()).thenComparing(HeatMap.Row::name));
        return new HeatMap(List.copyOf(rows));
    }

    private HeatMap.Row finished(String name, boolean isPrefix, HeatRow row, long nowNanos) {
        return new HeatMap.Row(name, isPrefix, row.waiters(coverage, nowNanos), row.hottest(nowNanos));
    }

    private Set<Key> keysWithOwnRow(List<WaiterGroup> open, long nowNanos) {
        Map<Key, Long> totals = totals(byKey, nowNanos);
        open.forEach(
                group -> totals.merge(group.key(), group.waitedNanos(nowNanos - window.nanos(), nowNanos), Long::sum));
        if (totals.size() + byPrefix.size() <= HeatMap.MAX_ROWS) {
            return totals.keySet();
        }
        long all = Stream.concat(totals.values().stream(), totals(byPrefix, nowNanos).values().stream())
                .reduce(0L, Long::sum);
        totals.values().removeIf(nanos -> nanos < HOT_SHARE * all);
        return hottestFirst(totals).limit(HeatMap.MAX_ROWS / 2).collect(Collectors.toSet());
    }

    private HeatRow prefixRow(Map<String, HeatRow> prefixes, String prefix, long nowNanos) {
        if (prefixes.size() > limit) {
            shrink(prefixes, limit / 2, nowNanos);
        }
        return row(prefixes, prefix);
    }

    private void shrink(Map<String, HeatRow> prefixes, int size, long nowNanos) {
        if (prefixes.size() > size) {
            Map<String, Long> totals = totals(prefixes, nowNanos);
            totals.remove(ALL_OTHERS);
            HeatRow others = row(prefixes, ALL_OTHERS);
            hottestFirst(totals)
                    .skip(size - 1L)
                    .forEach(prefix -> others.add(Objects.requireNonNull(prefixes.remove(prefix)), nowNanos));
        }
    }

    private <N> HeatRow row(Map<N, HeatRow> rows, N name) {
        return rows.computeIfAbsent(name, _ -> new HeatRow(window));
    }

    private static <N> Map<N, Long> totals(Map<N, HeatRow> rows, long nowNanos) {
        Map<N, Long> totals = new HashMap<>();
        rows.forEach((name, row) -> totals.put(name, row.totalNanos(nowNanos)));
        return totals;
    }

    private static <N> Stream<N> hottestFirst(Map<N, Long> totals) {
        return totals.entrySet().stream()
                .sorted(Map.Entry.<N, Long>comparingByValue().reversed())
                .map(Map.Entry::getKey);
    }
}
