package io.ticketing.app.operations.output.export;

import java.util.regex.Pattern;

/**
 * Prevents spreadsheets from evaluating untrusted text, such as a key, as a formula.
 *
 * <p>A spreadsheet splits lines at commas, semicolons or tabs, depending on its locale or the user's choice. If it
 * splits at a different character than the file uses, it also ignores the file's quotes. A cell can therefore begin
 * after any of these characters and after any line break.
 */
public final class FormulaEscaper {
    private static final String CELL_START = "(?:^|[,;\t\r\n])";
    /**
     * Matches the positions at which a formula could start. Spreadsheets ignore leading quotes, and some ignore spaces
     * before "=". None evaluates an "@" after a space, as in "Ida, @desk".
     */
    private static final Pattern FORMULA = Pattern.compile(CELL_START + "(?:[\" ]*+(?==)|\"*+(?=[+@-]))");

    private static final Pattern ESCAPED = Pattern.compile("(" + CELL_START + "(?:[\" ]*+(?='=)|\"*+(?='[+@-])))'");

    private FormulaEscaper() {}

    /**
     * Inserts an apostrophe before each {@code =}, {@code +}, {@code -} and {@code @} that could be the start of a
     * cell.
     */
    public static String escaped(String text) {
        return FORMULA.matcher(text).replaceAll("$0'");
    }

    /**
     * Removes the apostrophes that {@link #escaped} inserts. Use it when reading back a file that this program wrote.
     */
    public static String unescaped(String text) {
        return ESCAPED.matcher(text).replaceAll("$1");
    }
}
