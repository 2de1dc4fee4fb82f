package io.ticketing.app.operations.state.keys;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;

/**
 * The text that keys have in common when their ids are replaced by stars, such as {@code user:*:profile}. A key without
 * an id is its own pattern. Instances are immutable.
 *
 * @param text user text with a star for each id; escape it before displaying it
 */
public record KeyPattern(String text) {
    /**
     * The characters that separate the segments of a key. An id, the varying part that a star replaces, never contains
     * one of them.
     */
    public static final String SEPARATORS = ":/|#=,;";

    /** Returns whether the pattern contains a star and can therefore match several keys. */
    public boolean hasId() {
        return text.indexOf('*') >= 0;
    }

    /**
     * Returns whether the key matches this pattern. A star matches any text that contains no separator such as ":" or
     * "/".
     */
    public boolean matches(Key key) {
        String candidate = key.text();
        int at = 0;
        int position = 0;
        int lastStar = -1;
        int starEnd = 0;
        while (position < candidate.length()) {
            if (at < text.length() && text.charAt(at) == '*') {
                lastStar = at++;
                starEnd = position;
            } else if (at < text.length() && text.charAt(at) == candidate.charAt(position)) {
                at++;
                position++;
            } else if (lastStar >= 0 && SEPARATORS.indexOf(candidate.charAt(starEnd)) < 0) {
                at = lastStar + 1;
                position = ++starEnd;
            } else {
                return false;
            }
        }
        return text.substring(at).chars().allMatch(rest -> rest == '*');
    }

    /** Returns the text for display, with control characters escaped as they are in keys. */
    public String shown() {
        return KeyText.escaped(text);
    }
}
