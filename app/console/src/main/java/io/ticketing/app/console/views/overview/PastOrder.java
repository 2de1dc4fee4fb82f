package io.ticketing.app.console.views.overview;

import io.ticketing.app.operations.analysis.incidents.PastGroup;
import io.ticketing.app.operations.platform.words.NaturalOrder;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Predicate;

/** The order of a table of the past. Rows that it does not tell apart stay the newest first. */
record PastOrder(PastColumn column, boolean isDescending) {
    static final PastOrder NEWEST_FIRST = new PastOrder(PastColumn.BEGAN, true);

    private record Keyed<K>(PastGroup group, K key) {}

    /** Returns the order after a click on a column's title. */
    PastOrder by(PastColumn next) {
        return new PastOrder(next, next == column ? !isDescending : next.isFigure() || next == PastColumn.BEGAN);
    }

    /** Notices come last until the user chooses another order, so that they hide nothing. */
    List<PastGroup> sort(List<PastGroup> groups, OverviewRange range, Function<PastGroup, PastCells> cells) {
        return switch (column) {
            case BEGAN ->
                sort(
                        groups,
                        group -> group.newest().sinceNanos(),
                        group -> isDescending && group.newest().isMereNotice());
            case LASTED -> sort(groups, PastGroup::lastedNanos, _ -> false);
            case TIMES -> sort(groups, PastGroup::size, _ -> false);
            case TREND -> sort(groups, group -> trendOf(group, range), PastOrder::hasUnknownTrend);
            case FAILED -> sort(groups, PastGroup::failed, _ -> false);
            case TITLE, SUBJECT, TEAM, CULPRIT, OUTCOME -> byText(groups, cells);
        };
    }

    private <K extends Comparable<K>> List<PastGroup> sort(
            List<PastGroup> groups, Function<PastGroup, K> key, Predicate<PastGroup> isLast) {
        return sort(groups, key, Comparator.naturalOrder(), keyed -> isLast.test(keyed.group()));
    }

    private List<PastGroup> byText(List<PastGroup> groups, Function<PastGroup, PastCells> cells) {
        return sort(
                groups,
                group -> cells.apply(group).get(column).text().toLowerCase(Locale.ROOT),
                NaturalOrder.TEXTS,
                keyed -> keyed.key().isEmpty());
    }

    /** Asks for each key only once, because a text is slow to make. */
    private <K> List<PastGroup> sort(
            List<PastGroup> groups, Function<PastGroup, K> key, Comparator<K> rising, Predicate<Keyed<K>> isLast) {
        return groups.stream()
                .map(group -> new Keyed<>(group, key.apply(group)))
                .sorted(Comparator.comparing((Keyed<K> keyed) -> isLast.test(keyed))
                        .thenComparing(Keyed::key, isDescending ? rising.reversed() : rising))
                .map(Keyed::group)
                .toList();
    }

    /** Returns the figure that the column shows, or the rise if it shows two. */
    private static long trendOf(PastGroup group, OverviewRange range) {
        return group.trend()
                .map(trend -> range.compared() == range
                        ? trend.before().seen()
                        : trend.last().seen() - trend.before().seen())
                .orElse(0L);
    }

    private static boolean hasUnknownTrend(PastGroup group) {
        return group.trend().filter(trend -> trend.before().isUnknown()).isPresent();
    }
}
