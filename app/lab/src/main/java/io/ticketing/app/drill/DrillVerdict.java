package io.ticketing.app.drill;

import java.util.Collection;
import java.util.Comparator;

/** The verdict of checking a drill's client history, ordered from best to worst. */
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
                .map(DrillResult::soundness)
                .max(Comparator.naturalOrder())
                .orElse(SOUND);
    }
}
