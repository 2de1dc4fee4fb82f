package io.ticketing.app.operations.settings.names;

import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Removes the characters that editors and spreadsheets add to a value. */
final class CellText {
    private static final Pattern INVISIBLE = Pattern.compile("\\p{Cf}");
    private static final Pattern BLANKS = Pattern.compile("[\\p{Z}\\p{Cc}]+");
    private static final Pattern NOTHING = Pattern.compile("(?i)^([-–—]|#?n/a)$");

    /** Matches a text in curly quotes. Autocorrection often converts only one of the two quotes. */
    private static final Pattern CURLY_QUOTED =
            Pattern.compile("^(?:[“”„«»]([^“”„«»\"]*+)[“”«»\"]?|\"([^“”„«»\"]*+)[“”]|[‘‚]([^‘‚]*)[’‘])$");

    private CellText() {}

    /**
     * Returns the text as one line, without invisible characters or enclosing curly quotes. A dash or "n/a" counts as
     * an empty cell.
     */
    static String clean(String text) {
        String line = BLANKS.matcher(INVISIBLE.matcher(text).replaceAll("")).replaceAll(" ");
        return NOTHING.matcher(untilStable(line, CellText::unquote)).replaceFirst("");
    }

    /** Removes curly quotes that enclose the whole text. Line breaks are kept. */
    static String unquote(String text) {
        return CURLY_QUOTED.matcher(text.strip()).replaceFirst("$1$2$3");
    }

    /**
     * Applies a shortening step until the text stops changing, so that a value stays the same when it is saved and read
     * again.
     */
    static String untilStable(String text, UnaryOperator<String> step) {
        String before = text;
        for (String after = step.apply(before); !after.equals(before); after = step.apply(before)) {
            before = after;
        }
        return before;
    }
}
