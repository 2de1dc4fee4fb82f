package io.ticketing.app.operations.settings.names;

import io.ticketing.protocol.KeyText;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads and writes patterns and single keys in the form in which the product prints them. */
public final class PatternText {
    private static final Pattern PLACEHOLDER = Pattern.compile("<[\\p{L}_-]+>|\\{[\\p{L}_-]*(?i:id|name)}");

    private PatternText() {}

    /** Returns whether the author probably meant a star, as in "order:&lt;id&gt;". */
    static boolean hasPlaceholder(String pattern) {
        return !pattern.contains("*") && PLACEHOLDER.matcher(pattern).find();
    }

    /** Splits a list at its spaces, which no key contains, and resolves quotes and escapes. */
    public static List<String> read(String text) {
        return Stream.of(CellText.clean(text).split("[,;]? +"))
                .map(PrefixText::unquote)
                .filter(part -> !part.isEmpty())
                .map(KeyText::ofField)
                .toList();
    }

    /** Escapes a pattern so that it is read back exactly, even one such as "n/a" that looks like an empty cell. */
    public static String escape(String pattern) {
        String shown = KeyText.escaped(pattern);
        return PrefixText.unquote(CellText.clean(shown)).equals(shown)
                ? shown
                : "\\u{" + Integer.toHexString(shown.charAt(0)) + "}" + shown.substring(1);
    }
}
