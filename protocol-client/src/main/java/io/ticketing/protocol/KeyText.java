package io.ticketing.protocol;

import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keys as people may safely see them: control, right-to-left, zero-width and unassigned characters and backslashes
 * become visible escapes, so that a key can neither break a table or terminal nor pass for another key.
 */
public final class KeyText {
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:[\\\\t]|u\\{(10\\p{XDigit}{4}|\\p{XDigit}{1,5})})");

    private KeyText() {}

    /** The key with everything invisible escaped, a tab as backslash t, others by their code point; never empty. */
    public static String escaped(Key key) {
        return escaped(key.text());
    }

    /** The text with everything invisible escaped. */
    public static String escaped(String text) {
        if (isPlain(text)) {
            return text;
        }
        StringBuilder shown = new StringBuilder(text.length() + 16);
        text.codePoints().forEach(codePoint -> append(shown, codePoint));
        return shown.toString();
    }

    /** The text that is printed so; empty if a backslash in it begins no escape. */
    public static Optional<String> unescaped(String printed) {
        Matcher escapes = ESCAPE.matcher(printed);
        return escapes.replaceAll("").contains("\\")
                ? Optional.empty()
                : Optional.of(escapes.replaceAll(escape -> Matcher.quoteReplacement(meaning(escape))));
    }

    private static String meaning(MatchResult escape) {
        if (escape.group(1) != null) {
            return Character.toString(Integer.parseInt(escape.group(1), 16));
        }
        return escape.group().endsWith("t") ? "\t" : "\\";
    }

    /** What a field for a key means: {@link #unescaped}, or the text itself where no key is printed so. */
    public static String ofField(String typed) {
        return unescaped(typed).orElse(typed);
    }

    /** What names this key in a field: itself, or escaped where a field would drop a character or read an escape. */
    public static String forField(Key key) {
        String text = key.text();
        return text.chars().noneMatch(Character::isISOControl) && ofField(text).equals(text) ? text : escaped(text);
    }

    /** Without a stream, since a filter asks this of a million keys. */
    private static boolean isPlain(String text) {
        for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
            if (!isPlain(text.codePointAt(i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isPlain(int codePoint) {
        return codePoint != '\\' && (codePoint < 0x7F ? codePoint >= 0x20 : isVisible(codePoint));
    }

    private static boolean isVisible(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.PRIVATE_USE,
                    Character.UNASSIGNED,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.SPACE_SEPARATOR -> false;
            default -> !isRightToLeft(codePoint);
        };
    }

    private static boolean isRightToLeft(int codePoint) {
        return switch (Character.getDirectionality(codePoint)) {
            case Character.DIRECTIONALITY_RIGHT_TO_LEFT, Character.DIRECTIONALITY_RIGHT_TO_LEFT_ARABIC -> true;
            default -> false;
        };
    }

    private static void append(StringBuilder shown, int codePoint) {
        switch (codePoint) {
            case '\\' -> shown.append("\\\\");
            case '\t' -> shown.append("\\t");
            default -> {
                if (isPlain(codePoint)) {
                    shown.appendCodePoint(codePoint);
                } else {
                    shown.append(String.format("\\u{%X}", codePoint));
                }
            }
        }
    }
}
