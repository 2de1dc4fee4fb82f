package io.ticketing.app.operations.state.keys;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.BitSet;

/**
 * The text that keys have in common when their ids are replaced by stars, such as {@code user:*:profile}. A key without
 * an id is its own pattern. A star matches any text without a separator, and two stars match any text at all.
 * Instances are immutable.
 *
 * @param text user text with a star for each id; escape it before displaying it
 */
public record KeyPattern(String text) {
    /** The characters that separate the segments of a key. */
    public static final String SEPARATORS = ":/|#=,;";

    /** Returns whether the pattern contains a star and can therefore match several keys. */
    public boolean hasId() {
        return text.indexOf('*') >= 0;
    }

    /** Returns the text before the first star, with which every matching key starts. */
    public String literalPrefix() {
        return hasId() ? text.substring(0, text.indexOf('*')) : text;
    }

    /** Returns whether the whole key matches this pattern. */
    public boolean matches(Key key) {
        return matches(key.text());
    }

    /** Returns whether the whole text matches. The time is at most proportional to the product of the two lengths. */
    public boolean matches(String candidate) {
        int at = text.indexOf('*');
        if (at < 0 || !text.regionMatches(0, candidate, 0, at)) {
            return text.equals(candidate);
        }
        // These are the positions in the candidate at which the part of the pattern that was read so far can end.
        BitSet ends = new BitSet(candidate.length() + 1);
        ends.set(at);
        while (at < text.length() && !ends.isEmpty()) {
            if (text.startsWith("**", at)) {
                ends.set(ends.nextSetBit(0), candidate.length() + 1);
                at++;
            } else if (text.charAt(at) == '*') {
                extendToSeparators(ends, candidate);
            } else {
                advanceOver(text.charAt(at), ends, candidate);
            }
            at++;
        }
        return ends.get(candidate.length());
    }

    private static void extendToSeparators(BitSet ends, String candidate) {
        int from = ends.nextSetBit(0);
        while (from >= 0) {
            int end = from;
            while (end < candidate.length() && SEPARATORS.indexOf(candidate.charAt(end)) < 0) {
                end++;
            }
            ends.set(from, end + 1);
            from = ends.nextSetBit(end + 1);
        }
    }

    private static void advanceOver(char letter, BitSet ends, String candidate) {
        for (int end = ends.length() - 1; end >= 0; end = ends.previousSetBit(end - 1)) {
            ends.clear(end);
            if (end < candidate.length() && candidate.charAt(end) == letter) {
                ends.set(end + 1);
            }
        }
    }

    /** Returns whether a filter's text finds a key: as a part of the key, or as a pattern for all of it. */
    public static boolean finds(String typed, String key) {
        return key.contains(typed) || new KeyPattern(typed).matches(key);
    }

    /** Returns the text for display, with control characters escaped as they are in keys. */
    public String shown() {
        return KeyText.escaped(text);
    }
}
