package io.ticketing.app.insight;

import java.util.Optional;

/**
 * What the views want to see.
 *
 * @param focus whose time line is wanted
 */
public record InsightQuery(Grouping grouping, Window window, Optional<Subject> focus) {
    /** At the start. */
    public static final InsightQuery FIRST = new InsightQuery(Grouping.KEY, Window.FIVE_MINUTES, Optional.empty());

    /** The same by this. */
    public InsightQuery by(Grouping next) {
        return new InsightQuery(next, window, focus);
    }

    /** The same over this time. */
    public InsightQuery over(Window next) {
        return new InsightQuery(grouping, next, focus);
    }

    /** The same with the time line of this subject. */
    public InsightQuery at(Subject next) {
        return new InsightQuery(grouping, window, Optional.of(next));
    }
}
