package io.ticketing.app.operations.settings.names;

import io.ticketing.app.operations.platform.words.AppProblem;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Reads the CSV rows below one row of headings, in a file that maps key prefixes and client addresses to services. A
 * row may be such a mapping (an entry), a comment, a section title, or a row with merged cells.
 */
final class CsvTable {
    private static final Pattern COMMENT = Pattern.compile("(?s)#( .*|[^,;\t|]*)");
    private static final Pattern RULE = Pattern.compile("(?=.*(---|===))[-=_:,+ ]*+");
    private static final Pattern SIGN_OF_VALUE = Pattern.compile("[\\d#@.*]|[-_/]$");

    /** Matches the first part of a value that was split at a separator, because CSV ignores curly quotes. */
    private static final Pattern OPEN_CURLY_QUOTE = Pattern.compile(" *[“”„][^“”„«»\"]*");

    private static final List<NameField> OF_SERVICE =
            List.of(NameField.SERVICE, NameField.TEAM, NameField.CONTACT, NameField.RUNBOOK);

    /**
     * The number of cells from which a guess about the kind of a CSV row is trusted: a title rarely has this many
     * values, and a data row rarely has this many cells that look like known headings.
     */
    private static final int MIN_EVIDENCE_CELLS = 3;

    private final int headingsLine;
    private final Headings headings;
    private final NamesCollector collector;

    /** The fields of the previous CSV row; empty if that was not a data row. */
    private Map<NameField, String> above = Map.of();

    private CsvTable(CsvRow headings, NamesCollector collector) {
        this.headingsLine = headings.line();
        this.headings = new Headings(
                headings.cells(), column -> collector.reads(headings.cells().get(column)));
        this.collector = collector;
    }

    static CsvTable begin(CsvRow headings, NamesCollector collector) {
        CsvTable table = new CsvTable(headings, collector);
        if (!table.headings.areSufficient()) {
            collector.leaveOut(headings.line(), AppProblem.of("names.header.later"));
        }
        return table;
    }

    /**
     * Returns whether a row in the middle of a file is a new row of headings, rather than a data row that happens to
     * use heading words, such as "key1,service1".
     */
    boolean isLaterHeadings(CsvRow row) {
        List<String> filled = row.filled();
        Headings next = new Headings(filled.stream()
                .filter(cell ->
                        !SIGN_OF_VALUE.matcher(cell).find() || headings.texts().contains(cell))
                .toList());
        int known = next.fields().size();
        if (known < 2 || filled.stream().anyMatch(NameEntry::isRange)) {
            return false;
        }
        long colons = filled.stream().filter(cell -> cell.endsWith(":")).count();
        long cellsFromFirstValue =
                row.cells().stream().dropWhile(String::isBlank).count();
        return (colons == 0 || colons == filled.size())
                && (known >= MIN_EVIDENCE_CELLS || cellsFromFirstValue == filled.size())
                && (next.areSufficient() || 2 * known > filled.size());
    }

    /** Handles a row that precedes the headings, and warns if it looks like a data row. */
    void addTitle(CsvRow row) {
        if (row.cells().isEmpty()) {
            return;
        }
        collector.forbidRewriting();
        Map<NameField, String> fields = headings.read(row.cells());
        if (fields.containsKey(NameField.SERVICE) && hasKeysOrAddresses(fields) && !isComment(row)) {
            collector.leaveOut(row.line(), AppProblem.of("names.above"));
        }
    }

    void add(CsvRow row) {
        Map<NameField, String> previous = above;
        above = Map.of();
        if (row.cells().isEmpty() || !headings.areSufficient()) {
            return;
        }
        if (isComment(row)) {
            collector.forbidRewriting();
        } else if (row.cells().stream().anyMatch(OPEN_CURLY_QUOTE.asMatchPredicate())) {
            collector.leaveOutEntry(row.line(), AppProblem.of("names.quote.curly"));
        } else if (row.cells().size() > headings.texts().size()) {
            collector.leaveOutEntry(row.line(), AppProblem.of("names.cells"));
        } else {
            addEntry(row, previous);
        }
    }

    private static boolean isComment(CsvRow row) {
        String joined = String.join(",", row.cells());
        return COMMENT.matcher(joined).matches() || RULE.matcher(joined).matches();
    }

    private void addEntry(CsvRow row, Map<NameField, String> previous) {
        int line = row.line();
        Map<NameField, String> fields = headings.read(row.cells());
        if (isSectionTitle(row, fields)) {
            collector.leaveOut(line, AppProblem.of("names.section", row.filled().getFirst()));
            return;
        }
        skipUnusedColumns(line, row.cells());
        boolean isMerged = continues(previous, fields);
        Map<NameField, String> whole = isMerged ? withServiceOf(previous, fields) : fields;
        if (!collector.add(line, headings, whole, _ -> line)) {
            return;
        }
        above = whole;
        String service = text(whole, NameField.SERVICE);
        if (isMerged) {
            collector.forbidRewriting();
            collector.warn(line, AppProblem.of("names.merged", service));
        } else if (service.endsWith(":") || NameEntry.isRange(service)) {
            collector.warn(line, AppProblem.of("names.shifted", service));
        }
    }

    /**
     * Returns whether the row is a section title. Some programs repeat the text of a merged cell in each column that
     * it spans.
     */
    private static boolean isSectionTitle(CsvRow row, Map<NameField, String> fields) {
        List<String> filled = row.filled();
        boolean isOneText = filled.size() == 1
                || (filled.size() >= MIN_EVIDENCE_CELLS
                        && fields.containsKey(NameField.ADDRESSES)
                        && filled.stream().distinct().count() == 1);
        return isOneText && !hasKeysOrAddresses(fields);
    }

    /**
     * Returns whether the fields contain a value that is clearly a key prefix or an IP address, rather than an ordinary
     * word.
     */
    private static boolean hasKeysOrAddresses(Map<NameField, String> fields) {
        return PrefixText.split(fields.getOrDefault(NameField.PREFIX, "")).stream()
                        .anyMatch(part -> PrefixText.isWholePrefix(part) || part.matches("\\S+:\\S+"))
                || NameEntry.isRange(text(fields, NameField.ADDRESSES).split("[,; ]", 2)[0]);
    }

    private void skipUnusedColumns(int line, List<String> cells) {
        for (int column = 0; column < cells.size(); column++) {
            String heading = headings.texts().get(column);
            if (headings.isUsed(column) || cells.get(column).isBlank()) {
                continue;
            }
            if (heading.isBlank()) {
                collector.leaveOut(line, AppProblem.of("names.heading.none", column + 1));
            } else {
                collector.skipHeading(headingsLine, heading);
            }
        }
    }

    /**
     * Returns whether a row belongs to the same service as the previous row. A spreadsheet saves a cell that spans
     * several rows in the first of those rows, and leaves the cell empty in the others.
     */
    private static boolean continues(Map<NameField, String> previous, Map<NameField, String> fields) {
        return previous.containsKey(NameField.SERVICE)
                && !isOnlyDeclaration(fields)
                && !fields.containsKey(NameField.SERVICE)
                && (!fields.containsKey(NameField.TEAM)
                        || text(fields, NameField.TEAM).equals(text(previous, NameField.TEAM)));
    }

    private static boolean isOnlyDeclaration(Map<NameField, String> fields) {
        return !fields.containsKey(NameField.ADDRESSES)
                && (ExpectationText.use(text(fields, NameField.USE)).isPresent()
                        || ExpectationText.hold(text(fields, NameField.LONGEST_HOLD))
                                .isPresent()
                        || (fields.containsKey(NameField.PATTERN) && !fields.containsKey(NameField.PREFIX)));
    }

    private static Map<NameField, String> withServiceOf(
            Map<NameField, String> previous, Map<NameField, String> fields) {
        Map<NameField, String> whole = new EnumMap<>(NameField.class);
        OF_SERVICE.forEach(field -> whole.put(field, previous.getOrDefault(field, "")));
        whole.putAll(fields);
        return whole;
    }

    private static String text(Map<NameField, String> fields, NameField field) {
        return CellText.clean(fields.getOrDefault(field, ""));
    }
}
