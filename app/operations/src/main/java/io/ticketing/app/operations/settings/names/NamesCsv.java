package io.ticketing.app.operations.settings.names;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import io.ticketing.app.operations.output.export.Cell;
import io.ticketing.app.operations.output.export.RowSource;
import io.ticketing.app.operations.output.export.Sheet;
import io.ticketing.app.operations.output.export.SheetCsv;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.InvalidValue;
import java.io.IOException;
import java.io.StringWriter;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reads and writes a name table as CSV, in the forms that spreadsheets produce. The file's separator is the one that
 * gives the first row of headings, and each such row starts a {@link CsvTable}. Text above the first is a title.
 */
final class NamesCsv {
    private static final List<Character> SEPARATORS = List.of(',', ';', '\t', '|');

    private final char separator;
    private final List<CsvRow> titles = new ArrayList<>();

    /** The first headings and the rows below them. */
    private final List<CsvRow> rows = new ArrayList<>();

    private int nextLine = 1;

    /** Whether the parser has stopped at misplaced quotes, in the row that begins at {@link #nextLine}. */
    private boolean isBroken;

    private NamesCsv(String text, char separator) {
        this.separator = separator;
        try {
            CsvReader.builder()
                    .fieldSeparator(separator)
                    .skipEmptyLines(false)
                    .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                    .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                    .trimWhitespacesAroundQuotes(true)
                    .allowUnclosedQuote(false)
                    .ofCsvRecord(text)
                    .forEach(this::add);
        } catch (CsvParseException _) {
            isBroken = true;
        }
    }

    private void add(CsvRecord record) {
        CsvRow row = CsvRow.of(nextLine, record.getFields());
        boolean isTitle = rows.isEmpty() && (row.cells().size() < 2 || !new Headings(row.cells()).areSufficient());
        (isTitle ? titles : rows).add(row);
        nextLine += String.join("", record.getFields()).split("\n", -1).length;
    }

    static void read(String text, NamesCollector collector) {
        List<NamesCsv> readings =
                SEPARATORS.stream().map(sign -> new NamesCsv(text, sign)).toList();
        readings.stream()
                .filter(reading -> !reading.rows.isEmpty())
                .min(Comparator.comparingInt(reading -> reading.rows.getFirst().line()))
                .orElseThrow(() -> withoutHeadings(readings))
                .readTables(collector);
    }

    /** Quotes look misplaced with a wrong separator, so they are blamed only if no separator can read the file. */
    private static InvalidValue withoutHeadings(List<NamesCsv> readings) {
        return readings.stream().allMatch(reading -> reading.isBroken)
                ? Collections.max(readings, Comparator.comparingInt(reading -> reading.nextLine))
                        .misplacedQuotes()
                : NamesCollector.errorAt(1, AppProblem.of("names.header"));
    }

    private InvalidValue misplacedQuotes() {
        return NamesCollector.errorAt(nextLine, AppProblem.of("names.quote"));
    }

    private void readTables(NamesCollector collector) {
        if (isBroken) {
            throw misplacedQuotes();
        }
        if (separator != ',') {
            collector.forbidRewriting();
        }
        CsvTable table = CsvTable.begin(rows.getFirst(), collector);
        titles.forEach(table::addTitle);
        for (CsvRow row : rows.subList(1, rows.size())) {
            if (table.isLaterHeadings(row)) {
                table = CsvTable.begin(row, collector);
            } else {
                table.add(row);
            }
        }
    }

    /**
     * Formats the rows as CSV. The text starts with a byte order mark, because Excel does not recognise UTF-8 without
     * one.
     */
    static String write(List<NameRow> rows) throws IOException {
        boolean declares = rows.stream().anyMatch(row -> !row.expectation().isEmpty());
        Sheet<NameRow> sheet = new Sheet<>(
                Stream.of(NameField.values())
                        .filter(field -> !field.isOfDeclaration() || declares)
                        .map(field -> new Sheet.Field<NameRow>(field.id(), row -> Cell.text(field.escapedValue(row))))
                        .toList(),
                RowSource.of(rows));
        StringWriter text = new StringWriter().append('\uFEFF');
        new SheetCsv(text, ZoneOffset.UTC).write(sheet);
        return text.toString();
    }
}
