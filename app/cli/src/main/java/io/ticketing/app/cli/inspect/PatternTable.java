package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.cli.base.terminal.TerminalText;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import io.ticketing.app.operations.columns.Column;
import io.ticketing.app.operations.columns.PatternColumns;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Formats a table of key patterns such as {@code order:*} as lines for a terminal, without truncating anything. */
final class PatternTable {
    private PatternTable() {}

    static void print(Printer out, List<PatternSummary> rows) {
        Map<Column<PatternSummary>, Integer> widths = new LinkedHashMap<>();
        for (Column<PatternSummary> column : PatternColumns.ALL.inTerminal()) {
            widths.put(
                    column,
                    TerminalText.widest(
                            rows.stream().map(row -> text(column, row)),
                            Math.abs(column.characters()),
                            KeyTable.MAX_KEY_COLUMNS));
        }
        out.line(line(widths, Column::heading));
        out.lines(rows.stream().map(row -> line(widths, column -> text(column, row))));
    }

    private static String text(Column<PatternSummary> column, PatternSummary row) {
        String text = column.text(row, 0);
        return text.isEmpty() ? "-" : text;
    }

    private static String line(
            Map<Column<PatternSummary>, Integer> widths, Function<Column<PatternSummary>, String> text) {
        List<String> cells = new ArrayList<>();
        widths.forEach((column, width) -> {
            String cell = text.apply(column);
            cells.add(
                    column.characters() > 0
                            ? " ".repeat(Math.max(0, width - TerminalText.width(cell))) + cell
                            : TerminalText.padded(cell, width));
        });
        return String.join("  ", cells).stripTrailing();
    }
}
