package io.ticketing.app.operations.analysis.grouping;

import io.ticketing.app.operations.state.keys.KeyPattern;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds patterns that differ in only one place, such as {@code user:alice:profile} and {@code user:bob:profile}. The
 * more likely it is that a programmer chose the names in that place, the more of them it takes to merge the patterns.
 */
final class Siblings {
    /** The limit for keys that clients wait for, and for names with a common structure, as in {@code acme:order:*}. */
    private static final int MAX_VALUES = 24;

    /** The limit for other names beside an id, as in {@code shop:cart:*}. */
    private static final int MAX_SUBSYSTEMS = 64;

    private static final int MAX_JOBS = 100;

    /** The limit if no name would be left in the merged pattern. */
    private static final int MAX_UNRELATED = 200;

    /** A word that begins or ends more of the names than this belongs to the scheme, as "user" in "user-alice". */
    private static final double MAX_WORD_SHARE = 0.25;

    private Siblings() {}

    /** Returns the merger of a pattern with its siblings, if it has too many. */
    static Optional<Merger> of(KnownPattern newest, List<KnownPattern> all) {
        String text = newest.text();
        List<KnownPattern> related = all;
        for (int from = 0;
                from < text.length() && related.size() > MAX_VALUES;
                from = IdSyntax.wordEnd(text, from) + 1) {
            String before = text.substring(0, from);
            related = related.stream()
                    .filter(other -> other.text().startsWith(before))
                    .toList();
            Optional<Merger> merger = after(before, text, related);
            if (merger.isPresent()) {
                return merger;
            }
        }
        return Optional.empty();
    }

    private static Optional<Merger> after(String before, String text, List<KnownPattern> related) {
        List<KnownPattern> siblings = related;
        for (int end = IdSyntax.segmentEnd(text, before.length());
                end > before.length() && siblings.size() > MAX_VALUES;
                end--) {
            if (IdSyntax.wordEnd(text, end) == end) {
                Place place = new Place(before, text.substring(end));
                siblings = siblings.stream().filter(place::fits).toList();
                if (siblings.size() > place.limit(siblings) && place.varies(siblings)) {
                    return Optional.of(new Merger(new KeyPattern(before + "*" + place.after()), siblings));
                }
            }
        }
        return Optional.empty();
    }

    /** Some words within one segment, given by the text around them. */
    private record Place(String before, String after) {
        boolean fits(KnownPattern other) {
            String text = other.text();
            int end = text.length() - after.length();
            if (end <= before.length() || !text.endsWith(after) || IdSyntax.segmentEnd(text, before.length()) < end) {
                return false;
            }
            return other.isLoose()
                    ? text.indexOf("**", before.length(), end) < 0
                    : text.indexOf('*', before.length(), end) < 0 && isNamed();
        }

        boolean isNamed() {
            return IdSyntax.hasName(before) || IdSyntax.hasName(after);
        }

        int limit(List<KnownPattern> siblings) {
            if (!isNamed()) {
                return MAX_UNRELATED;
            }
            if (after.contains("*")) {
                return IdSyntax.hasName(before) && IdSyntax.hasName(after) ? MAX_VALUES : MAX_SUBSYSTEMS;
            }
            if (siblings.stream().filter(other -> other.isWaitedFor).count() > MAX_VALUES) {
                return MAX_VALUES;
            }
            return before.contains("*") ? MAX_SUBSYSTEMS : MAX_JOBS;
        }

        boolean varies(List<KnownPattern> siblings) {
            Map<String, Integer> firstWords = new HashMap<>();
            Map<String, Integer> lastWords = new HashMap<>();
            for (KnownPattern other : siblings) {
                String name =
                        other.text().substring(before.length(), other.text().length() - after.length());
                int first = firstWords.merge(name.substring(0, IdSyntax.wordEnd(name, 0)), 1, Integer::sum);
                int last = lastWords.merge(name.substring(IdSyntax.wordStart(name, name.length())), 1, Integer::sum);
                if (Math.max(first, last) > MAX_WORD_SHARE * siblings.size()) {
                    return false;
                }
            }
            return true;
        }
    }
}
