package io.ticketing.app.operations.output.export;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.QuoteStrategy;
import io.ticketing.protocol.Key;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.time.ZoneId;
import java.util.List;

/**
 * Turns the cells of a table into the fields of CSV according to RFC 4180. Text that a spreadsheet would treat as a
 * formula is {@linkplain FormulaEscaper escaped}; numbers are written unchanged.
 */
public final class SheetCsv {
    /** Also quotes what a spreadsheet could split at another separator, or trim. */
    private static final QuoteStrategy FOR_SPREADSHEETS = new QuoteStrategy() {
        @Override
        public boolean quoteValue(int line, int field, String value) {
            return value.contains(";") || value.contains("\t") || !value.equals(value.strip());
        }
    };

    private final CsvWriter csv;
    private final IsoTimeFormatter zoned;
    private boolean hasHeader;

    /** Creates a table that formats times in this zone. The caller flushes and closes the writer. */
    public SheetCsv(Writer to, ZoneId zone) {
        this.csv = CsvWriter.builder()
                .quoteStrategy(FOR_SPREADSHEETS)
                // The default would put quotes around a key that begins with #. A semicolon gets them anyway.
                .commentCharacter(';')
                .bufferSize(0)
                .build(to);
        this.zoned = new IsoTimeFormatter(zone);
    }

    /** Writes one line for each row. The first call begins with the names of the columns. */
    public void write(Sheet<?> sheet) throws IOException {
        try {
            if (!hasHeader) {
                hasHeader = true;
                csv.writeRecord(sheet.names());
            }
            sheet.forEach(row -> csv.writeRecord(row.stream().map(this::cell).toList()));
        } catch (UncheckedIOException failed) {
            throw failed.getCause();
        }
    }

    private String cell(Cell cell) {
        return switch (cell) {
            case Cell.Nothing _, Cell.Blank _ -> "";
            case Cell.OfKey(Key key) -> escapeFormulas(key.text());
            case Cell.Span span -> Long.toString(span.millis());
            case Cell.Text(String text) -> escapeFormulas(text);
            case Cell.Texts(List<String> texts) -> escapeFormulas(String.join(" ", texts));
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
}
