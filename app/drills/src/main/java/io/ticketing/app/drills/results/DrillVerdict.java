package io.ticketing.app.drills.results;

import java.util.Collection;
import java.util.Comparator;

/** The result of checking the replies in a drill against the lock guarantees, ordered from best to worst. */
public enum DrillVerdict {
    /** Everything was checked, and no violation was found. */
    SOUND,
    /** No violation was found, but not everything was checked. */
    UNCHECKED,
    /** At least one violation was found. */
    WRONG;

    /** Returns the worst verdict of these drills. */
    public static DrillVerdict of(Collection<DrillResult> results) {
        return results.stream()
                .map(DrillResult::verdict)
                .max(Comparator.naturalOrder())
                .orElse(SOUND);
    }
}
