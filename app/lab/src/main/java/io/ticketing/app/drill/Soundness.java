package io.ticketing.app.drill;

import java.util.Collection;
import java.util.Comparator;

/** What the check of all calls and returns came to; the worst stands last. */
public enum Soundness {
    /** Everything was looked at, and nothing was wrong. */
    SOUND,
    /** Nothing wrong was found, but not everything was looked at. */
    UNCHECKED,
    /** A lock service may not do what this one did. */
    WRONG;

    /** Of several drills, which is that of the worst. */
    public static Soundness of(Collection<DrillResult> results) {
        return results.stream()
                .map(DrillResult::soundness)
                .max(Comparator.naturalOrder())
                .orElse(SOUND);
    }
}
