package io.ticketing.app.operations.settings.names;

import io.ticketing.app.operations.output.export.Cell;
import io.ticketing.app.operations.output.export.CsvWriter;
import io.ticketing.app.operations.output.export.RowSource;
import io.ticketing.app.operations.output.export.Sheet;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.settings.names.CsvRecord.Separator;
import java.io.IOException;
import java.io.StringWriter;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads and writes a name table as CSV, in the forms that spreadsheets produce. Each row of headings starts a
 * {@link CsvTable} with its own separator and column order. Text above the first headings is treated as a title.
 */
final class NamesCsv {
    private final String text;
    private final NamesCollector collector;
    private int position;
    private int line = 1;

    private NamesCsv(String text, NamesCollector collector) {
        this.text = text;
        this.collector = collector;
    }

    static void read(String text, NamesCollector collector) {
        new NamesCsv(text, collector).readTables();
    }

    private void readTables() {
        CsvRecord first = findFirstHeadings();
        CsvTable table = begin(first);
        for (NamesCsv title = new NamesCsv(text.substring(0, position), collector); title.hasMore(); ) {
            CsvRecord record = title.peek(first.separator());
            table.addTitle(title.line, record);
            title.moveTo(record.end());
        }
        moveTo(first.end());
        while (hasMore()) {
            CsvRecord record = peek(table.separator());
            CsvRecord read = record.cells().size() == 1 ? headingsHere().orElse(record) : record;
            if (table.isLaterHeadings(read)) {
                table = begin(read);
                moveTo(read.end());
            } else {
                table.add(line, record);
                moveTo(record.end());
            }
        }
    }

    private CsvRecord findFirstHeadings() {
        while (hasMore()) {
            Optional<CsvRecord> headings = headingsHere();
            if (headings.isPresent()) {
                return headings.get();
            }
            int lineEnd = text.indexOf('\n', position);
            moveTo(lineEnd < 0 ? text.length() : lineEnd + 1);
        }
        throw NamesCollector.errorAt(1, AppProblem.of("names.header"));
    }

    private Optional<CsvRecord> headingsHere() {
        return Stream.of(Separator.values())
                .map(this::peek)
                .filter(record -> record.cells().size() > 1 && new Headings(record.cells()).areSufficient())
                .findFirst();
    }

    private CsvTable begin(CsvRecord headings) {
        if (headings.separator() != Separator.COMMA) {
            collector.forbidRewriting();
        }
        return CsvTable.begin(line, headings, collector);
    }

    private boolean hasMore() {
        return position < text.length();
    }

    private CsvRecord peek(Separator separator) {
        return CsvRecord.read(text, position, separator);
    }

    private void moveTo(int next) {
        for (; position < next; position++) {
            line += text.charAt(position) == '\n' ? 1 : 0;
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
        CsvWriter csv = new CsvWriter(ZoneOffset.UTC);
        StringWriter text = new StringWriter().append('\uFEFF').append(csv.header(sheet));
        csv.writeRows(sheet, text);
        return text.toString();
    }
}
