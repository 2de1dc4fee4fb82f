package io.ticketing.app.operations.analysis.statistics.contention;

import io.ticketing.app.operations.analysis.account.Account;
import io.ticketing.app.operations.analysis.account.KeyAccount;
import io.ticketing.app.operations.analysis.account.PatternAccount;
import io.ticketing.app.operations.analysis.account.PatternAccounts;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Asks the account for the heat map of one window. The keys with the most waiting get rows of their own, and the rest of
 * each pattern's waiting gets one row. Too many patterns are merged into one row for all other keys. Trivial waiting
 * gets no row, but a key's still counts for its pattern.
 */
public final class HeatMapBuilder {
    /** When not every key can have a row, a key keeps its own if it has at least this share of all waiting. */
    private static final double HOT_SHARE = 0.02;

    /** Less waiting than this is left over from rounding. It is a number of waiters. */
    private static final double NOISE = 1e-6;

    /** A row needs this much waiting in the whole window. Less is one pale cell, which only distracts from the others. */
    private static final long MIN_WAITED_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final long nowNanos;
    private final Map<PatternAccount, Series> ofPatterns = new LinkedHashMap<>();
    private final List<Line> ofKeys;

    private record Line(KeyAccount account, Series waiters, double total, long waitedNanos) {}

    public HeatMapBuilder(Account account, TimeWindow window, long nowNanos) {
        this.nowNanos = nowNanos;
        account.patterns()
                .all()
                .forEach(pattern -> ofPatterns.put(pattern, pattern.ledger().waiters(window, nowNanos)));
        ofKeys = account.keys().all().stream()
                .map(key -> {
                    Series waiters = key.fullestLedger().waiters(window, nowNanos);
                    return new Line(key, waiters, totalOf(waiters), waitedNanos(key.fullestLedger(), waiters));
                })
                .filter(line -> line.total() > NOISE)
                .sorted(Comparator.comparingDouble(Line::total).reversed())
                .toList();
    }

    /** The averages cannot tell this time, because they magnify a wait in a slot that was only partly observed. */
    private long waitedNanos(Ledger ledger, Series waiters) {
        return ledger.since(waiters.fromNanos(), nowNanos).get(Item.WAITED_NANOS);
    }

    private static double totalOf(Series waiters) {
        return waiters.values().stream().filter(Double::isFinite).reduce(0.0, Double::sum);
    }

    public HeatMap build() {
        List<Line> notable = ofKeys.stream()
                .filter(line -> line.waitedNanos() >= MIN_WAITED_NANOS)
                .toList();
        List<HeatMap.Row> rows = notable.size() <= HeatMap.MAX_ROWS ? rowsWith(notable) : List.of();
        if (rows.isEmpty() || rows.size() > HeatMap.MAX_ROWS) {
            double all = ofPatterns.values().stream()
                    .mapToDouble(HeatMapBuilder::totalOf)
                    .sum();
            rows = withinLimit(rowsWith(notable.stream()
                    .filter(line -> line.total() >= HOT_SHARE * all)
                    .limit(HeatMap.MAX_ROWS / 2)
                    .toList()));
        }
        return new HeatMap(rows.stream()
                .sorted(Comparator.comparing((HeatMap.Row row) -> row.name().isEmpty())
                        .thenComparing(HeatMap.Row::name))
                .toList());
    }

    /** Returns the rows of these keys, which are the hottest, followed by the rest of the patterns. */
    private List<HeatMap.Row> rowsWith(List<Line> single) {
        List<HeatMap.Row> rows = new ArrayList<>();
        Map<PatternAccount, Series> rest = new LinkedHashMap<>(ofPatterns);
        for (Line line : single) {
            rows.add(row(line.account().key().text(), false, line.waiters(), List.of(line)));
            rest.computeIfPresent(
                    line.account().patternAccount(),
                    (_, waiters) -> waiters.map((slot, all) ->
                            Math.max(0, all - line.waiters().values().get(slot))));
        }
        Map<PatternAccount, Long> shownNanos = single.stream()
                .collect(Collectors.groupingBy(
                        line -> line.account().patternAccount(), Collectors.summingLong(Line::waitedNanos)));
        Map<PatternAccount, List<Line>> members = ofKeys.stream()
                .filter(line -> !single.contains(line))
                .collect(Collectors.groupingBy(line -> line.account().patternAccount()));
        rest.entrySet().stream()
                .filter(each -> totalOf(each.getValue()) > NOISE)
                .filter(each -> waitedNanos(each.getKey().ledger(), each.getValue())
                                - shownNanos.getOrDefault(each.getKey(), 0L)
                        >= MIN_WAITED_NANOS)
                .sorted(Comparator.comparingDouble(each -> -totalOf(each.getValue())))
                .forEachOrdered(each -> {
                    KeyPattern pattern = each.getKey().pattern();
                    rows.add(row(
                            pattern.equals(PatternAccounts.OTHERS) ? "" : pattern.text(),
                            pattern.hasId(),
                            each.getValue(),
                            members.getOrDefault(each.getKey(), List.of())));
                });
        return rows;
    }

    private static HeatMap.Row row(String name, boolean isPattern, Series waiters, List<Line> members) {
        List<Optional<Key>> hottest = IntStream.range(0, waiters.values().size())
                .mapToObj(slot -> members.stream()
                        .filter(line -> line.waiters().values().get(slot) > NOISE)
                        .max(Comparator.comparing(
                                line -> line.waiters().values().get(slot)))
                        .map(line -> line.account().key()))
                .toList();
        return new HeatMap.Row(name, isPattern, waiters, hottest);
    }

    private static List<HeatMap.Row> withinLimit(List<HeatMap.Row> rows) {
        if (rows.size() <= HeatMap.MAX_ROWS) {
            return rows;
        }
        List<HeatMap.Row> kept = rows.stream()
                .filter(row -> !row.name().isEmpty())
                .limit(HeatMap.MAX_ROWS - 1)
                .toList();
        List<HeatMap.Row> others =
                rows.stream().filter(row -> !kept.contains(row)).toList();
        Series waiters = others.stream().map(HeatMap.Row::waiters).reduce(Series.NONE, Series::plus);
        List<Optional<Key>> hottest = IntStream.range(0, waiters.values().size())
                .mapToObj(slot -> others.stream()
                        .max(Comparator.comparing(row -> row.waiters().values().get(slot)))
                        .flatMap(row -> row.hottest().get(slot)))
                .toList();
        return Stream.concat(kept.stream(), Stream.of(new HeatMap.Row("", true, waiters, hottest)))
                .toList();
    }
}
