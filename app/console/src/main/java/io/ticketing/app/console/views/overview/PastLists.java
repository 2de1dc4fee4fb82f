package io.ticketing.app.console.views.overview;

import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.incidents.Past;
import io.ticketing.app.operations.analysis.incidents.Trend;
import io.ticketing.app.operations.platform.words.Formats;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The rows from which both tables of the past are made, at one moment. Instances are immutable.
 *
 * @param nowNanos the end of the range, which moves once a minute
 * @param incidents these and the {@code others} also reach back over the period before the range
 */
record PastLists(OverviewRange range, long nowNanos, List<Past> incidents, List<Past> others, List<Past> gaps) {
    private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);

    static PastLists of(Watching watched, OverviewRange range) {
        OverviewSnapshot snapshot = watched.snapshot();
        long nowNanos = Math.floorDiv(snapshot.now().nowNanos(), MINUTE_NANOS) * MINUTE_NANOS;
        long reachNanos =
                Math.max(range.length().toNanos(), 2 * range.compared().length().toNanos());
        IncidentList list = snapshot.list().since(nowNanos - reachNanos);
        return new PastLists(
                range,
                nowNanos,
                Past.incidents(list),
                Past.others(list),
                watched.gaps().reversed().stream()
                        .<Past>map(Past.Unwatched::new)
                        .toList());
    }

    /** Returns the same rows in the same range, but with what a newer list knows of each. */
    PastLists renewedBy(PastLists newer) {
        return new PastLists(range, nowNanos, renewed(incidents, newer.incidents), renewed(others, newer.others), gaps);
    }

    private static List<Past> renewed(List<Past> rows, List<Past> newer) {
        Map<Object, Past> byId = new HashMap<>();
        newer.forEach(row -> byId.put(row.id(), row));
        return rows.stream()
                .flatMap(row -> Stream.ofNullable(byId.get(row.id())))
                .toList();
    }

    PastContent.Source incidents(String filter, Watching watched) {
        Trend.Periods periods = watched.periods(range, nowNanos, watched.reach().incidentsNanos());
        return new PastContent.Source(incidents, gaps, fromNanos(), periods, filter, Locale.getDefault());
    }

    PastContent.Source others(String filter, Watching watched) {
        Trend.Periods periods = watched.periods(range, nowNanos, watched.reach().othersNanos());
        return new PastContent.Source(others, List.of(), fromNanos(), periods, filter, Locale.getDefault());
    }

    /** Returns whether the oldest row of the range is old enough to be shown with its date. */
    boolean hasDates(OverviewSnapshot snapshot) {
        long fromNanos = fromNanos();
        return Stream.of(incidents, others, gaps)
                .flatMap(rows -> rows.reversed().stream()
                        .filter(row -> row.untilNanos() >= fromNanos)
                        .limit(1))
                .map(Past::sinceNanos)
                .anyMatch(nanos -> !snapshot.time(nanos)
                        .equals(Formats.clockTime(snapshot.now().wallMillisAt(nanos))));
    }

    long fromNanos() {
        return nowNanos - range.length().toNanos();
    }
}
