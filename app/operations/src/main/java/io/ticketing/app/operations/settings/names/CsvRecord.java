package io.ticketing.app.operations.settings.names;

import io.ticketing.app.operations.output.export.FormulaEscaper;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One record of a CSV text. Parsing never fails: a quote that does not enclose a whole cell is treated as an ordinary
 * character.
 *
 * @param cells the cells, without trailing empty cells and without the apostrophes that escape formulas
 * @param end the index in the text at which the next record begins
 * @param hasOpenQuote whether a cell begins with an unclosed quote, in which case the cells may be split incorrectly
 */
record CsvRecord(Separator separator, List<String> cells, int end, boolean hasOpenQuote) {
    private static final Pattern OPEN_QUOTE = Pattern.compile("\"[^\"“”]*+");

    enum Separator {
        COMMA(","),
        SEMICOLON(";"),
        TAB("\t"),
        BAR("|");

        private final Pattern cell;

        Separator(String sign) {
            String quoted = "\"(?<quoted>(?:[^\"]++|\"\")*+)\" *";
            String curlyQuoted = "[“”„][^“”„«»\"\n]*+[“”] *";
            String bare = "[^" + sign + "\n]*+";
            cell = Pattern.compile(
                    " *+(?:" + quoted + "|(?<bare>" + curlyQuoted + "|" + bare + "))(?<end>[" + sign + "\n]|\\z)");
        }
    }

    /** Reads the record that begins at this index of the text. */
    static CsvRecord read(String text, int start, Separator separator) {
        Matcher cell = separator.cell.matcher(text);
        List<String> cells = new ArrayList<>();
        boolean hasOpenQuote = false;
        int end = start;
        boolean isLast = false;
        while (!isLast && cell.region(end, text.length()).lookingAt()) {
            String bare = cell.group("bare");
            hasOpenQuote |= bare != null && OPEN_QUOTE.matcher(bare).matches();
            String value = bare != null ? bare : cell.group("quoted").replace("\"\"", "\"");
            cells.add(FormulaEscaper.unescaped(value));
            end = cell.end();
            isLast = cell.group("end").isEmpty() || cell.group("end").equals("\n");
        }
        while (!cells.isEmpty() && CellText.clean(cells.getLast()).isEmpty()) {
            cells.removeLast();
        }
        return new CsvRecord(separator, cells, end, hasOpenQuote);
    }

    /** Returns the cleaned cells that are not empty. */
    List<String> filled() {
        return cells.stream()
                .map(CellText::clean)
                .filter(cell -> !cell.isEmpty())
                .toList();
    }
}
