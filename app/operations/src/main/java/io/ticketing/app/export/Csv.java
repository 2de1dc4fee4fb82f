package io.ticketing.app.export;

import io.ticketing.protocol.Key;
import java.io.IOException;
import java.io.Writer;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A table as CSV. Source: RFC 4180. Text that a spreadsheet would take for a formula is {@linkplain Formulas escaped}; numbers
 * are as they are.
 */
public final class Csv {
    private static final String QUOTED = ",;\t\"\r\n";
    private static final String END = "\r\n";

    private final IsoTimes zoned;

    /** @param zone of all times */
    public Csv(ZoneId zone) {
        this.zoned = new IsoTimes(zone);
    }

    void write(Sheet<?> sheet, Writer to) throws IOException {
        to.write(header(sheet));
        writeRows(sheet, to);
    }

    /** The names of the columns, with the end of their line. */
    public String header(Sheet<?> sheet) {
        return sheet.names().stream().map(Csv::field).collect(Collectors.joining(",", "", END));
    }

    /** Writes the rows alone, a line each. */
    public void writeRows(Sheet<?> sheet, Writer to) throws IOException {
        sheet.forEach(row -> to.write(row.stream().map(this::cell).collect(Collectors.joining(",", "", END))));
    }

    private String cell(Cell cell) {
        return switch (cell) {
            case Cell.Nothing _, Cell.Blank _ -> "";
            case Cell.OfKey(Key key) -> field(harmless(key.text()));
            case Cell.Span span -> Long.toString(span.millis());
            case Cell.Text(String text) -> field(harmless(text));
            case Cell.Texts(List<String> texts) -> field(harmless(String.join(" ", texts)));
            case Cell.Whole(long number) -> Long.toString(number);
            case Cell.Fraction(double number) -> Fractions.text(number);
            case Cell.Unsigned(long number) -> Long.toUnsignedString(number);
            case Cell.Flag(boolean isSet) -> Boolean.toString(isSet);
            case Cell.Time(long wallMillis) -> zoned.text(wallMillis);
        };
    }

    /** Some spreadsheets skip a tab or a carriage return at the start of a cell, and compute what follows. */
    private static String harmless(String text) {
        return (text.startsWith("\t") || text.startsWith("\r") ? "'" : "") + Formulas.escaped(text);
    }

    private static String field(String text) {
        boolean needsQuotes = text.chars().anyMatch(c -> QUOTED.indexOf(c) >= 0) || !text.equals(text.strip());
        return needsQuotes ? "\"" + text.replace("\"", "\"\"") + "\"" : text;
    }
}
