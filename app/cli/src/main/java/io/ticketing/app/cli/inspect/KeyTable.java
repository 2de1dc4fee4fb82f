package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.cli.base.terminal.TerminalText;
import io.ticketing.app.operations.columns.Column;
import io.ticketing.app.operations.columns.Columns;
import io.ticketing.app.operations.columns.KeyColumns;
import io.ticketing.app.operations.output.export.Cell;
import io.ticketing.app.operations.platform.words.DistinctCuts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.observer.ClientAddress;
import io.ticketing.observer.ReportedKey;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Formats a table of keys, with the columns of {@link KeyColumns}, as lines for a terminal. */
final class KeyTable {
    /** The maximum width of the key column. A longer key shifts only the rest of its own line. */
    static final int MAX_KEY_COLUMNS = 80;

    private static final int MIN_KEY_COLUMNS = 8;
    private static final List<Column<ReportedKey>> ALL =
            KeyColumns.ALL.inTerminal("KEY", "STATE", "LEFT", "WAITERS", "WAITING", "TOKEN");
    private static final Column<ReportedKey> KEY = KeyColumns.ALL.get("KEY");
    private static final Column<ReportedKey> TOKEN = KeyColumns.ALL.get("TOKEN");
    private static final int KEY_COLUMNS = Math.abs(KEY.characters());

    private final Map<Column<ReportedKey>, Integer> widths = new LinkedHashMap<>();
    private final boolean cuts;
    private Map<String, String> cutKeys = Map.of();

    private KeyTable(boolean cuts) {
        this.cuts = cuts;
        ALL.forEach(column -> widths.put(column, Math.abs(column.characters())));
    }

    /** Prints the table without truncating anything, so that keys can be searched for and copied. */
    static void print(Printer out, List<ReportedKey> keys, long nowNanos, NameLookup lookup) {
        KeyTable table = new KeyTable(false);
        table.fit(KEY, keys, KEY_COLUMNS, MAX_KEY_COLUMNS);
        table.addNames(keys, lookup, Integer.MAX_VALUE);
        out.line(table.header());
        out.lines(keys.stream().map(key -> table.line(key, nowNanos)));
    }

    /**
     * Returns a layout for a screen of this width. Keys get the space that the other columns leave, and are truncated
     * to fit. On a narrow screen the columns after the token are dropped, so that tokens are never truncated.
     */
    static KeyTable fitting(List<ReportedKey> keys, int columns, NameLookup lookup) {
        KeyTable table = new KeyTable(true);
        table.fit(TOKEN, keys, TOKEN.heading().length(), TOKEN.characters());
        int keyColumns = table.fit(KEY, keys, MIN_KEY_COLUMNS, KEY_COLUMNS);
        if (table.width() > columns) {
            ALL.subList(ALL.indexOf(TOKEN) + 1, ALL.size()).forEach(table.widths::remove);
        }
        table.addNames(keys, lookup, columns);
        int room = columns - table.width() + keyColumns;
        table.cutKeys = cut(keys, table.fit(KEY, keys, Math.clamp(room, MIN_KEY_COLUMNS, KEY_COLUMNS), room));
        return table;
    }

    private static Map<String, String> cut(List<ReportedKey> keys, int width) {
        Map<String, String> plain = keys.stream()
                .map(key -> KEY.printedText(key, 0))
                .filter(text -> TerminalText.width(text) > width)
                .distinct()
                .collect(Collectors.toMap(
                        text -> text, text -> TerminalText.left(text, width).stripTrailing()));
        return DistinctCuts.of(plain, TerminalText::width);
    }

    /**
     * Appends the columns with the names of the key's application and of the client, each only if it fits into the
     * given width. They come last, so that the other columns keep their positions for scripts.
     */
    private void addNames(List<ReportedKey> keys, NameLookup lookup, int columns) {
        if (lookup.isEmpty() && keys.stream().noneMatch(KeyTable::hasNamedHolder)) {
            return;
        }
        for (Column<ReportedKey> column : new ServiceColumns(lookup).inTerminal()) {
            fit(column, keys, column.heading().length(), -column.characters());
            if (width() > columns) {
                widths.remove(column);
            }
        }
    }

    private static boolean hasNamedHolder(ReportedKey key) {
        return key.holder() != null
                && !ClientAddress.tokenName(key.holder().address()).isEmpty();
    }

    private int fit(Column<ReportedKey> column, List<ReportedKey> keys, int min, int max) {
        int width = TerminalText.widest(keys.stream().map(key -> column.printedText(key, 0)), min, max);
        widths.put(column, width);
        return width;
    }

    private int width() {
        return widths.values().stream().mapToInt(width -> width + 1).sum() - 1;
    }

    String header() {
        return line(Column::heading);
    }

    String line(ReportedKey key, long nowNanos) {
        return line(column -> column.printedText(key, nowNanos));
    }

    private String line(Function<Column<ReportedKey>, String> text) {
        List<String> cells = new ArrayList<>();
        widths.forEach((column, width) -> cells.add(cell(text.apply(column), width, column.characters() > 0)));
        return String.join(" ", cells).stripTrailing();
    }

    private String cell(String text, int width, boolean atRight) {
        if (atRight) {
            return " ".repeat(Math.max(0, width - text.length())) + text;
        }
        return cuts ? TerminalText.left(cutKeys.getOrDefault(text, text), width) : TerminalText.padded(text, width);
    }

    private static final class ServiceColumns extends Columns<ReportedKey> {
        ServiceColumns(NameLookup lookup) {
            if (!lookup.isEmpty()) {
                field(
                                "",
                                key -> Cell.text(lookup.ofKey(key.key().text())
                                        .map(Service::name)
                                        .orElse("")))
                        .printed("SERVICE", -24);
            }
            field(
                            "",
                            key -> Cell.text(
                                    key.holder() == null
                                            ? ""
                                            : lookup.clientName(key.holder().address())
                                                    .orElse("")))
                    .printed("CLIENT", -24);
        }
    }
}
