package io.ticketing.app.export;

import java.util.regex.Pattern;

/**
 * Keeps spreadsheets from computing text that somebody else wrote, such as a key.
 *
 * <p>A spreadsheet splits lines at commas, semicolons or tabs, as its language or its user decides. If it splits at another character
 * than we do, it also ignores our quotes. A cell can therefore begin after any of these characters and after any line break.
 */
public final class Formulas {
    private static final String CELL_START = "(?:^|[,;\t\r\n])";
    /** Spreadsheets drop quotes, and some drop blanks before "=". The "@" of "Ida, @desk" is computed by none. */
    private static final Pattern FORMULA = Pattern.compile(CELL_START + "(?:[\" ]*+(?==)|\"*+(?=[+@-]))");

    private static final Pattern ESCAPED = Pattern.compile("(" + CELL_START + "(?:[\" ]*+(?='=)|\"*+(?='[+@-])))'");

    private Formulas() {}

    /** Puts an apostrophe before each {@code =}, {@code +}, {@code -} and {@code @} with which a cell could begin. */
    public static String escaped(String text) {
        return FORMULA.matcher(text).replaceAll("$0'");
    }

    /** Removes the apostrophes that {@link #escaped} adds, for a file that the product reads again. */
    public static String unescaped(String text) {
        return ESCAPED.matcher(text).replaceAll("$1");
    }
}
