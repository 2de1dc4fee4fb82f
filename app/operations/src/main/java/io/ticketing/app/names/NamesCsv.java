package io.ticketing.app.names;

import io.ticketing.app.export.Cell;
import io.ticketing.app.export.Csv;
import io.ticketing.app.export.Rows;
import io.ticketing.app.export.Sheet;
import io.ticketing.app.words.AppProblem;
import java.io.IOException;
import java.io.StringWriter;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Names as spreadsheets save them: the first line with known headings tells the separator, and what is above it is a title. */
final class NamesCsv {
    private static final List<String> SEPARATORS = List.of(",", ";", "\t", "|");
    private static final String COMMENT = "#( .*|[^,;\t|]*)";

    private final NamesReading reading = new NamesReading();
    private final Matcher cell;
    private int line = 1;

    private NamesCsv(String text, String separator) {
        // In quotes or bare, and then what ends it.
        cell = Pattern.compile(
                        "\\G *+(?:\"((?:[^\"]++|\"\")*+)\" *|(?!\")([^" + separator + "\n]*+))([" + separator + "\n])")
                .matcher(text + "\n");
    }

    static NamesFile.Content read(String text) {
        for (String first : text.lines().toList()) {
            for (String separator : SEPARATORS) {
                if (isHeader(List.of(first.split(Pattern.quote(separator))))) {
                    return new NamesCsv(text, separator).entries(separator.equals(","));
                }
            }
        }
        throw NamesReading.mistake(1, AppProblem.of("names.header"));
    }

    private static boolean isHeader(List<String> cells) {
        List<NameField> known = cells.stream()
                .flatMap(heading -> NameField.headed(heading).stream())
                .toList();
        return known.contains(NameField.SERVICE)
                && (known.contains(NameField.PREFIX) || known.contains(NameField.ADDRESSES));
    }

    private NamesFile.Content entries(boolean hasCommas) {
        List<String> header = List.of();
        while (!cell.hasMatch() || cell.end() < cell.regionEnd()) {
            int at = line;
            List<String> cells = nextRecord();
            if (cells.isEmpty() || cells.equals(header)) {
                continue;
            }
            if (header.isEmpty() && isHeader(cells)) {
                header = cells;
            } else if (header.isEmpty() || String.join(",", cells).matches(COMMENT)) {
                reading.forbidRewriting();
            } else if (cells.size() > header.size()) {
                throw NamesReading.mistake(at, AppProblem.of("names.cells"));
            } else {
                reading.add(at, header, cells);
            }
        }
        if (header.isEmpty()) {
            throw NamesReading.mistake(1, AppProblem.of("names.header"));
        }
        if (!hasCommas) {
            reading.forbidRewriting();
        }
        return reading.content();
    }

    /** Without the empty cells at its end, and without the apostrophe that keeps a spreadsheet from computing a cell. */
    private List<String> nextRecord() {
        List<String> cells = new ArrayList<>();
        do {
            if (!cell.find()) {
                throw NamesReading.mistake(line, AppProblem.of("names.quote"));
            }
            line += (int) cell.group().chars().filter(letter -> letter == '\n').count();
            String text = cell.group(1) == null ? cell.group(2) : cell.group(1).replace("\"\"", "\"");
            cells.add(text.replaceFirst("^'(?=[=+@-])", ""));
        } while (!cell.group(3).equals("\n"));
        while (!cells.isEmpty() && NameRow.oneLine(cells.getLast()).isEmpty()) {
            cells.removeLast();
        }
        return cells;
    }

    /** With a byte order mark, without which Excel takes UTF-8 for another encoding. */
    static String write(List<NameRow> rows) throws IOException {
        Sheet<NameRow> sheet = new Sheet<>(
                Stream.of(NameField.values())
                        .map(field -> new Sheet.Field<NameRow>(field.id(), row -> Cell.text(field.of(row))))
                        .toList(),
                Rows.of(rows));
        Csv csv = new Csv(ZoneOffset.UTC);
        StringWriter text = new StringWriter().append('\uFEFF').append(csv.header(sheet));
        csv.writeRows(sheet, text);
        return text.toString();
    }
}
