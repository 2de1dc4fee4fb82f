package io.ticketing.app.operations.analysis.grouping;

import io.ticketing.app.operations.state.keys.KeyPattern;
import java.util.List;

/** A proposal to replace the patterns in {@code members} with a wider one. */
record Merger(KeyPattern pattern, List<KnownPattern> members) {
    /** Returns whether no name follows the first star. Such a pattern may also match unrelated families of keys. */
    static boolean isBroad(KeyPattern pattern) {
        return !IdSyntax.hasName(
                pattern.text().substring(pattern.literalPrefix().length()));
    }

    /** Returns whether the wider pattern replaces this one, which need not be a member. */
    boolean absorbs(KnownPattern other) {
        // The replacement keeps a single star from matching a double one.
        if (other.isPinned || !pattern.matches(other.text().replace("**", "*/*"))) {
            return members.contains(other);
        }
        return other.isLoose()
                || !isBroad(pattern)
                || members.contains(other)
                || (isBroad(other.pattern) && other.pattern.literalPrefix().equals(pattern.literalPrefix()));
    }
}
