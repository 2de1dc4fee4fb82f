package io.ticketing.app.operations.settings.names;

import io.ticketing.protocol.KeyText;
import java.util.List;
import java.util.stream.Stream;

/** Reads and writes patterns and single keys in the form in which the product prints them. */
public final class PatternText {
    private PatternText() {}

    /** Splits a list at its spaces, which no key contains, and resolves the escapes. */
    static List<String> read(String text) {
        return Stream.of(CellText.clean(text).split("[,;]? +"))
                .filter(part -> !part.isEmpty())
                .map(KeyText::ofField)
                .toList();
    }

    /** Escapes a pattern so that it is read back exactly, even one such as "n/a" that looks like an empty cell. */
    public static String escape(String pattern) {
        String shown = KeyText.escaped(pattern);
        return CellText.clean(shown).equals(shown)
                ? shown
                : "\\u{" + Integer.toHexString(shown.charAt(0)) + "}" + shown.substring(1);
    }
}
