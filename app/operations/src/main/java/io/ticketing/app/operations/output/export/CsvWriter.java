package io.ticketing.app.operations.output.export;

import io.ticketing.protocol.Key;
import java.io.IOException;
import java.io.Writer;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Writes a table as CSV according to RFC 4180. Text that a spreadsheet would treat as a formula is {@linkplain FormulaEscaper
 * escaped}; numbers are written unchanged.
 */
public final class CsvWriter {
    private static final String QUOTED = ",;\t\"\r\n";
    private static final String END = "\r\n";

    private final IsoTimeFormatter zoned;

    /** Creates a writer that formats times in this zone. */
    public CsvWriter(ZoneId zone) {
        this.zoned = new IsoTimeFormatter(zone);
    }

    void write(Sheet<?> sheet, Writer to) throws IOException {
        to.write(header(sheet));
        writeRows(sheet, to);
    }

    /** Returns the header line with the column names, including its line ending. */
    public String header(Sheet<?> sheet) {
        return sheet.names().stream().map(CsvWriter::field).collect(Collectors.joining(",", "", END));
    }

    /** Writes one line for each row, without the header. */
    public void writeRows(Sheet<?> sheet, Writer to) throws IOException {
        sheet.forEach(row -> to.write(row.stream().map(this::cell).collect(Collectors.joining(",", "", END))));
    }

    private String cell(Cell cell) {
        return switch (cell) {
            case Cell.Nothing _, Cell.Blank _ -> "";
            case Cell.OfKey(Key key) -> field(escapeFormulas(key.text()));
            case Cell.Span span -> Long.toString(span.millis());
            case Cell.Text(String text) -> field(escapeFormulas(text));
            case Cell.Texts(List<String> texts) -> field(escapeFormulas(String.join(" ", texts)));
            case Cell.Whole(long number) -> Long.toString(number);
            case Cell.Fraction(double number) -> DecimalFormatter.text(number);
            case Cell.Unsigned(long number) -> Long.toUnsignedString(number);
            case Cell.Flag(boolean isSet) -> Boolean.toString(isSet);
            case Cell.Time(long wallMillis) -> zoned.text(wallMillis);
        };
    }

    /**
     * Escapes formulas. A leading tab or carriage return is escaped too, because some spreadsheets skip it and evaluate
     * what follows.
     */
    private static String escapeFormulas(String text) {
        return (text.startsWith("\t") || text.startsWith("\r") ? "'" : "") + FormulaEscaper.escaped(text);
    }

    private static String field(String text) {
        boolean needsQuotes = text.chars().anyMatch(c -> QUOTED.indexOf(c) >= 0) || !text.equals(text.strip());
        return needsQuotes ? "\"" + text.replace("\"", "\"\"") + "\"" : text;
    }
}
