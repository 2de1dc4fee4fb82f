package io.ticketing.app.console.views.overview;

import io.ticketing.app.operations.analysis.incidents.Past;
import io.ticketing.app.operations.analysis.incidents.PastFilter;
import io.ticketing.app.operations.analysis.incidents.PastGroup;
import io.ticketing.app.operations.analysis.incidents.Trend;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What one table of the past lists. Instances are immutable.
 *
 * @param groups the rows of the range that match the filter
 * @param matching how many rows these have
 * @param total how many rows the range has without the filter
 */
record PastContent(Source source, List<PastGroup> groups, int matching, long total) {
    /**
     * Everything that the content depends on, apart from the names, which may lag by a minute.
     *
     * @param rows the newest first, back to the beginning of the periods
     * @param gaps the times in which nobody watched, the newest first
     */
    record Source(
            List<Past> rows, List<Past> gaps, long fromNanos, Trend.Periods periods, String filter, Locale language) {}

    /** Filters and groups the rows, unless {@code earlier} has done that already. A month has thousands, which seldom change. */
    static PastContent of(Source source, PastFilter filter, @Nullable PastContent earlier) {
        if (earlier != null && earlier.source.equals(source)) {
            return earlier;
        }
        List<PastGroup> groups = PastGroup.since(
                source.fromNanos(),
                source.rows().stream().filter(filter::matches).toList(),
                source.periods());
        return new PastContent(
                source,
                groups,
                groups.stream().mapToInt(PastGroup::size).sum(),
                source.rows().stream()
                        .filter(row -> row.untilNanos() >= source.fromNanos())
                        .count());
    }

    boolean isEmpty() {
        return total == 0 && source.gaps().isEmpty();
    }
}
