package io.ticketing.app.operations.analysis.grouping;

import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.proto.UsualGrouping;
import io.ticketing.protocol.Key;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Detects the pattern of a key, by replacing its ids with stars. A part of a key is an id if it looks like one (see
 * {@link KeyShape}), if it varies among many similar keys (see {@link PatternCatalog}), or if it follows a prefix in the
 * table of names. This class is not thread-safe.
 */
public final class PatternDetector {
    private static final int RECENT = 4_096;

    private final PatternCatalog catalog = new PatternCatalog();
    private List<String> prefixes = List.of();
    private int prefixChanges;
    private final @Nullable Detection[] recent = new Detection[RECENT];

    private record Detection(Key key, int version, KnownPattern known, KeyPattern pattern) {}

    /** Returns a number that changes whenever the pattern of a previously seen key may have changed. */
    public int version() {
        return catalog.version() + prefixChanges;
    }

    /**
     * Sets the key prefixes that the user has given service names. In a key without any other id, the word after such a
     * prefix is treated as an id and becomes a star in the pattern.
     */
    public void usePrefixes(List<String> named) {
        List<String> longestFirst = named.stream()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
        if (!longestFirst.equals(prefixes)) {
            prefixes = longestFirst;
            prefixChanges++;
        }
    }

    /** Returns the key's pattern, which the key always matches. */
    public KeyPattern of(Key key) {
        return detect(key).pattern();
    }

    /** Learns from a grant whether the key names a recurring job, or one of many things that clients wait for. */
    public void granted(Key key, boolean wasWillingToWait, long atNanos) {
        catalog.granted(detect(key).known(), wasWillingToWait, atNanos);
    }

    /** Returns what another detector needs to find this pattern without having seen its keys. */
    public UsualGrouping groupingOf(KeyPattern pattern) {
        return catalog.groupingOf(pattern)
                .setNamedPrefix(prefixes.stream()
                        .filter(prefix -> pattern.hasId() && pattern.text().startsWith(prefix))
                        .findFirst()
                        .orElse(""))
                .build();
    }

    /** Takes over a pattern, apart from its named prefix. Narrower patterns must come before those that were merged. */
    public void recall(KeyPattern pattern, Key example, UsualGrouping grouping) {
        catalog.recall(pattern, example.text(), grouping);
    }

    /** Returns the pattern that takes the place of this one because of a named prefix, or else this one. */
    public KeyPattern named(KeyPattern pattern) {
        return withPrefixes(pattern, pattern.text());
    }

    /** Returns whether keys still get this pattern, which the example once got. The example itself may have left it. */
    public boolean isCurrent(KeyPattern pattern, Key example) {
        return of(example).equals(pattern) || (pattern.hasId() && catalog.contains(pattern));
    }

    /** Keeps recent results, because several listeners ask about a key at its grant and its release, and busy keys soon return. */
    private Detection detect(Key key) {
        int place = Math.floorMod(key.hashCode(), RECENT);
        Detection last = recent[place];
        if (last == null || last.version() != version() || !last.key().equals(key)) {
            String text = key.text();
            KnownPattern known = catalog.of(text);
            last = new Detection(key, version(), known, withPrefixes(known.pattern, text));
            recent[place] = last;
        }
        return last;
    }

    private KeyPattern withPrefixes(KeyPattern pattern, String text) {
        if (!pattern.hasId()) {
            for (String prefix : prefixes) {
                if (text.length() > prefix.length() && text.startsWith(prefix)) {
                    return withIdAfter(prefix, text);
                }
            }
        }
        return pattern;
    }

    private static KeyPattern withIdAfter(String prefix, String text) {
        int start = prefix.length();
        if (IdSyntax.wordEnd(text, start) == start && start + 1 < text.length()) {
            start++;
        }
        int end = IdSyntax.segmentEnd(text, start);
        return new KeyPattern(text.substring(0, start) + "*" + text.substring(end));
    }
}
