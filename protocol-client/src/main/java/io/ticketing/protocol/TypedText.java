package io.ticketing.protocol;

import java.util.regex.Pattern;

/**
 * Removes the invisible characters that get copied when a value is pasted from a web page or a chat. Do not use it for
 * keys or secrets. This class is thread-safe.
 */
public final class TypedText {
    private static final Pattern INVISIBLE = Pattern.compile("\\p{Cf}");
    private static final Pattern BLANKS = Pattern.compile("[\\h\\v]+");
    private static final Pattern QUOTED = Pattern.compile("^([\"'])([^\"']*)\\1$");

    private TypedText() {}

    /**
     * Removes zero-width characters, surrounding whitespace and one pair of surrounding quotes. Each run of inner
     * whitespace becomes one space.
     */
    public static String plain(String text) {
        String spaced = BLANKS.matcher(INVISIBLE.matcher(text).replaceAll("")).replaceAll(" ");
        return QUOTED.matcher(spaced.strip()).replaceFirst("$2").strip();
    }
}
