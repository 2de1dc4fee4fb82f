package io.ticketing.app.insight;

import io.ticketing.protocol.Key;
import java.util.Optional;

/**
 * What the views want to see.
 *
 * @param focus whose time line is wanted
 * @param selected the key whose queue is wanted over time
 */
public record InsightQuery(Grouping grouping, TimeWindow window, Optional<Subject> focus, Optional<Key> selected) {
    /** At the start. */
    public static final InsightQuery FIRST =
            new InsightQuery(Grouping.KEY, TimeWindow.FIVE_MINUTES, Optional.empty(), Optional.empty());

    /** The same by this. */
    public InsightQuery by(Grouping next) {
        return new InsightQuery(next, window, focus, selected);
    }

    /** The same over this time. */
    public InsightQuery over(TimeWindow next) {
        return new InsightQuery(grouping, next, focus, selected);
    }

    /** The same with the time line of this subject. */
    public InsightQuery at(Subject next) {
        return new InsightQuery(grouping, window, Optional.of(next), selected);
    }

    /** The same with the queue of this key, or of none. */
    public InsightQuery selecting(Optional<Key> next) {
        return new InsightQuery(grouping, window, focus, next);
    }
}
