package io.ticketing.app.names;

import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Removes from a value what editors and spreadsheets add to it. */
final class CellText {
    private static final Pattern INVISIBLE = Pattern.compile("\\p{Cf}");
    private static final Pattern BLANKS = Pattern.compile("[\\p{Z}\\p{Cc}]+");
    private static final Pattern NOTHING = Pattern.compile("(?i)^([-–—]|#?n/a)$");

    /** Autocorrection often curls only one of the two quotes. */
    private static final Pattern CURLY_QUOTED =
            Pattern.compile("^(?:[“”„«»]([^“”„«»\"]*+)[“”«»\"]?|\"([^“”„«»\"]*+)[“”]|[‘‚]([^‘‚]*)[’‘])$");

    private CellText() {}

    /** One line without invisible characters or curly quotes around it. A dash or "n/a" is how people leave a cell empty. */
    static String clean(String text) {
        String line = BLANKS.matcher(INVISIBLE.matcher(text).replaceAll("")).replaceAll(" ");
        return NOTHING.matcher(untilStable(line, CellText::unquote)).replaceFirst("");
    }

    /** Removes curly quotes that enclose the whole text, and keeps its line breaks. */
    static String unquote(String text) {
        return CURLY_QUOTED.matcher(text.strip()).replaceFirst("$1$2$3");
    }

    /** Repeats a step that shortens the text, so that a value which is saved and read again does not change. */
    static String untilStable(String text, UnaryOperator<String> step) {
        String before = text;
        for (String after = step.apply(before); !after.equals(before); after = step.apply(before)) {
            before = after;
        }
        return before;
    }
}
