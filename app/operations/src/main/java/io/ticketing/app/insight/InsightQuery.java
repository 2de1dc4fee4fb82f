package io.ticketing.app.insight;

import io.ticketing.app.insight.client.Grouping;
import io.ticketing.app.insight.client.Subject;
import io.ticketing.app.insight.series.TimeWindow;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Optional;

/**
 * Selects the data that the views need from a snapshot. Instances are immutable.
 *
 * @param grouping how the contention statistics are grouped
 * @param window the time window of the contention statistics and the heat map
 * @param focus the subject whose timeline is wanted
 * @param selected the key whose queue length over time is wanted
 * @param patternWindow the time window of the pattern statistics
 * @param prefixes the key prefixes from the name table, which add patterns to those that are detected automatically
 */
public record InsightQuery(
        Grouping grouping,
        TimeWindow window,
        Optional<Subject> focus,
        Optional<Key> selected,
        TimeWindow patternWindow,
        List<String> prefixes) {
    /** The default query, which is used until a view changes it. */
    public static final InsightQuery DEFAULT = new InsightQuery(
            Grouping.KEY,
            TimeWindow.FIVE_MINUTES,
            Optional.empty(),
            Optional.empty(),
            TimeWindow.FIVE_MINUTES,
            List.of());

    /** Returns this query with another grouping. */
    public InsightQuery withGrouping(Grouping next) {
        return new InsightQuery(next, window, focus, selected, patternWindow, prefixes);
    }

    /** Returns this query with another window for the contention statistics and the heat map. */
    public InsightQuery withWindow(TimeWindow next) {
        return new InsightQuery(grouping, next, focus, selected, patternWindow, prefixes);
    }

    /** Returns this query with the timeline of another subject. */
    public InsightQuery withFocus(Subject next) {
        return new InsightQuery(grouping, window, Optional.of(next), selected, patternWindow, prefixes);
    }

    /** Returns this query with another selected key, or with none. */
    public InsightQuery withSelected(Optional<Key> next) {
        return new InsightQuery(grouping, window, focus, next, patternWindow, prefixes);
    }

    /** Returns this query with another window for the pattern statistics. */
    public InsightQuery withPatternWindow(TimeWindow next) {
        return new InsightQuery(grouping, window, focus, selected, next, prefixes);
    }

    /** Returns this query with other key prefixes. */
    public InsightQuery withPrefixes(List<String> next) {
        return new InsightQuery(grouping, window, focus, selected, patternWindow, next);
    }
}
