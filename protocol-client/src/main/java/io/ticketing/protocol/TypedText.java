package io.ticketing.protocol;

import java.util.regex.Pattern;

/** Removes what comes along unseen when a value is pasted from a page or a chat. Not for keys and secrets. Any thread. */
public final class TypedText {
    private static final Pattern INVISIBLE = Pattern.compile("\\p{Cf}");
    private static final Pattern BLANKS = Pattern.compile("[\\h\\v]+");
    private static final Pattern QUOTED = Pattern.compile("^([\"'])([^\"']*)\\1$");

    private TypedText() {}

    /** Without zero-width characters, and without blanks or a pair of quotes around it; blanks within become one space. */
    public static String plain(String text) {
        String spaced = BLANKS.matcher(INVISIBLE.matcher(text).replaceAll("")).replaceAll(" ");
        return QUOTED.matcher(spaced.strip()).replaceFirst("$2").strip();
    }
}
