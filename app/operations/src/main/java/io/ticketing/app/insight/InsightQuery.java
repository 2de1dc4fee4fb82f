package io.ticketing.app.insight;

import io.ticketing.app.insight.client.Grouping;
import io.ticketing.app.insight.client.Subject;
import io.ticketing.app.insight.series.TimeWindow;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Optional;

/**
 * What the views want to see. Immutable.
 *
 * @param grouping of the figures of contention
 * @param window of those figures and of the heat map
 * @param focus whose time line is wanted
 * @param selected the key whose queue is wanted over time
 * @param patternWindow of the statistics of patterns
 * @param prefixes from the table of names; they add to the patterns that are found without them
 */
public record InsightQuery(
        Grouping grouping,
        TimeWindow window,
        Optional<Subject> focus,
        Optional<Key> selected,
        TimeWindow patternWindow,
        List<String> prefixes) {
    /** The query before any view has asked for something. */
    public static final InsightQuery FIRST = new InsightQuery(
            Grouping.KEY,
            TimeWindow.FIVE_MINUTES,
            Optional.empty(),
            Optional.empty(),
            TimeWindow.FIVE_MINUTES,
            List.of());

    /** Returns this query with another grouping. */
    public InsightQuery by(Grouping next) {
        return new InsightQuery(next, window, focus, selected, patternWindow, prefixes);
    }

    /** Returns this query with another window. */
    public InsightQuery over(TimeWindow next) {
        return new InsightQuery(grouping, next, focus, selected, patternWindow, prefixes);
    }

    /** Returns this query with the time line of another subject. */
    public InsightQuery at(Subject next) {
        return new InsightQuery(grouping, window, Optional.of(next), selected, patternWindow, prefixes);
    }

    /** Returns this query with the queue of another key, or of none. */
    public InsightQuery selecting(Optional<Key> next) {
        return new InsightQuery(grouping, window, focus, next, patternWindow, prefixes);
    }

    /** Returns this query with another window for patterns. */
    public InsightQuery patternsOver(TimeWindow next) {
        return new InsightQuery(grouping, window, focus, selected, next, prefixes);
    }

    /** Returns this query with the prefixes of another table of names. */
    public InsightQuery withPrefixes(List<String> next) {
        return new InsightQuery(grouping, window, focus, selected, patternWindow, next);
    }
}
