package io.ticketing.app.insight.pattern;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;

/**
 * What keys share when their ids are taken out, such as {@code user:*:profile}. A key without an id is its own pattern. Immutable.
 *
 * @param text users' text, with a star for each id; it must be escaped before it is shown
 */
public record KeyPattern(String text) {
    /** An id never reaches across one of these characters. */
    static final String SEPARATORS = ":/|#=,;";

    /** Returns whether it has an id, and so can stand for several keys. */
    public boolean hasId() {
        return text.indexOf('*') >= 0;
    }

    /** Returns whether the key has this form. A star stands for any text without a separator such as ":" or "/". */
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

    /** Returns its text with control characters escaped, as keys are shown. */
    public String shown() {
        return KeyText.escaped(text);
    }
}
