package io.ticketing.app.insight;

import java.util.Optional;

/**
 * What the views want to see.
 *
 * @param focus whose time line is wanted
 */
public record Look(Grouping grouping, Window window, Optional<Subject> focus) {
    /** At the start. */
    public static final Look FIRST = new Look(Grouping.KEY, Window.FIVE_MINUTES, Optional.empty());

    /** The same by this. */
    public Look by(Grouping next) {
        return new Look(next, window, focus);
    }

    /** The same over this time. */
    public Look over(Window next) {
        return new Look(grouping, next, focus);
    }

    /** The same with the time line of this subject. */
    public Look at(Subject next) {
        return new Look(grouping, window, Optional.of(next));
    }
}
