package io.ticketing.app.operations.analysis.statistics.contention;

import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.locks.EndedSpan;
import io.ticketing.app.operations.analysis.locks.LockListener;
import io.ticketing.app.operations.analysis.locks.OpenWaits;
import io.ticketing.app.operations.analysis.locks.WaiterGroup;
import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternTracker;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes the heat map of waiters per key and time for one time window. Memory is bounded, but no waiting time is
 * lost: when there are too many keys, the less contended half is merged into one row per pattern. Too many patterns
 * are likewise merged into one row for all other keys.
 */
public final class HeatCounter implements LockListener {

    /**
     * When there are too many keys for each to have a row in the heat map, a key keeps its own row if it has at least
     * this share of all waiting time.
     */
    private static final double HOT_SHARE = 0.02;

    private final Map<Key, HeatRow> byKey = new HashMap<>();
    private final Map<KeyPattern, HeatRow> byPattern = new HashMap<>();
    private final TimeWindow window;
    private final int limit;
    private final Coverage coverage;
    private final PatternTracker patterns;
    private int regroupings;

    /**
     * Creates a counter.
     *
     * @param limit the maximum number of keys, and also of patterns
     */
    public HeatCounter(TimeWindow window, int limit, Coverage coverage, PatternTracker patterns) {
        this.window = window;
        this.limit = limit;
        this.coverage = coverage;
        this.patterns = patterns;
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
        byKey.computeIfAbsent(group.key(), this::newRow).add(group, atNanos, coverage);
        if (byKey.size() > limit) {
            for (Key key : hottestFirst(totals(byKey, atNanos)).skip(limit / 2).toList()) {
                addToPattern(Objects.requireNonNull(byKey.remove(key)), atNanos);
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
        HeatRow row = newRow(key);
        HeatRow ended = byKey.get(key);
        if (ended != null) {
            row.add(ended, nowNanos);
        }
        open.of(new Subject.OfKey(key), nowNanos)
                .forEach(group -> row.add(group, coverage.toNanos(nowNanos), coverage));
        return row.waiters(coverage, nowNanos);
    }

    public HeatMap read(List<WaiterGroup> open, long nowNanos) {
        byKey.values().removeIf(row -> row.totalNanos(nowNanos) == 0);
        byPattern.values().removeIf(row -> row.totalNanos(nowNanos) == 0);
        followRegrouping(nowNanos);
        Set<Key> single = keysWithOwnRow(open, nowNanos);
        Map<Key, HeatRow> keys = new HashMap<>();
        Map<KeyPattern, HeatRow> groups = new HashMap<>();
        BiFunction<Key, KeyPattern, HeatRow> rowOf = (key, pattern) -> single.contains(key)
                ? keys.computeIfAbsent(key, this::newRow)
                : patternRow(groups, pattern, key, nowNanos);
        byPattern.forEach((pattern, row) -> {
            // A pattern without an id is a single key, which must not get two rows.
            HeatRow shown = pattern.hasId()
                    ? patternRow(groups, pattern, row.example(), nowNanos)
                    : rowOf.apply(row.example(), pattern);
            shown.add(row, nowNanos);
        });
        byKey.forEach((key, row) -> rowOf.apply(key, row.pattern()).add(row, nowNanos));
        open.forEach(group -> rowOf.apply(group.key(), patterns.groupOf(group.key()))
                .add(group, coverage.toNanos(nowNanos), coverage));
        shrink(groups, HeatMap.MAX_ROWS - keys.size(), nowNanos);

        List<HeatMap.Row> rows = new ArrayList<>();
        keys.forEach((key, row) -> rows.add(finished(key.text(), false, row, nowNanos)));
        groups.forEach((pattern, row) -> rows.add(
                finished(pattern.equals(PatternTracker.OTHERS) ? "" : pattern.text(), pattern.hasId(), row, nowNanos)));
        rows.sort(
                Comparator.comparing((HeatMap.Row row) -> row.name().isEmpty()).thenComparing(HeatMap.Row::name));
        return new HeatMap(List.copyOf(rows));
    }

    private HeatMap.Row finished(String name, boolean isPattern, HeatRow row, long nowNanos) {
        return new HeatMap.Row(name, isPattern, row.waiters(coverage, nowNanos), row.hottest(nowNanos));
    }

    private Set<Key> keysWithOwnRow(List<WaiterGroup> open, long nowNanos) {
        Map<Key, Long> totals = totals(byKey, nowNanos);
        open.forEach(group ->
                totals.merge(group.key(), group.uncountedNanos(nowNanos - window.nanos(), nowNanos), Long::sum));
        if (totals.size() + byPattern.size() <= HeatMap.MAX_ROWS) {
            return totals.keySet();
        }
        long all = Stream.concat(totals.values().stream(), totals(byPattern, nowNanos).values().stream())
                .reduce(0L, Long::sum);
        totals.values().removeIf(nanos -> nanos < HOT_SHARE * all);
        return hottestFirst(totals).limit(HeatMap.MAX_ROWS / 2).collect(Collectors.toSet());
    }

    private void followRegrouping(long nowNanos) {
        if (regroupings == patterns.regroupings()) {
            return;
        }
        regroupings = patterns.regroupings();
        byKey.forEach((key, row) -> row.moveTo(patterns.groupOf(key)));
        List<HeatRow> before = List.copyOf(byPattern.values());
        byPattern.clear();
        for (HeatRow row : before) {
            if (!row.pattern().equals(PatternTracker.OTHERS)) {
                row.moveTo(patterns.groupOf(row.example()));
            }
            addToPattern(row, nowNanos);
        }
    }

    private void addToPattern(HeatRow row, long nowNanos) {
        patternRow(byPattern, row.pattern(), row.example(), nowNanos).add(row, nowNanos);
    }

    private HeatRow patternRow(Map<KeyPattern, HeatRow> groups, KeyPattern pattern, Key example, long nowNanos) {
        if (groups.size() > limit) {
            shrink(groups, limit / 2, nowNanos);
        }
        return groups.computeIfAbsent(pattern, _ -> new HeatRow(window, example, pattern));
    }

    private void shrink(Map<KeyPattern, HeatRow> groups, int size, long nowNanos) {
        if (groups.size() > size) {
            Map<KeyPattern, Long> totals = totals(groups, nowNanos);
            totals.remove(PatternTracker.OTHERS);
            hottestFirst(totals).skip(size - 1L).forEach(pattern -> {
                HeatRow row = Objects.requireNonNull(groups.remove(pattern));
                groups.computeIfAbsent(PatternTracker.OTHERS, others -> new HeatRow(window, row.example(), others))
                        .add(row, nowNanos);
            });
        }
    }

    private HeatRow newRow(Key key) {
        return new HeatRow(window, key, patterns.groupOf(key));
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
