package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.cli.base.terminal.TerminalText;
import io.ticketing.app.operations.columns.Column;
import io.ticketing.app.operations.columns.Columns;
import io.ticketing.app.operations.settings.names.NameLookup;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Prints a table of patterns or clients for a terminal, with the texts of the console and without truncating anything. */
record SummaryTable<R>(Columns<R> columns, NameLookup lookup) {
    void print(Printer out, List<R> rows) {
        Map<Column<R>, Integer> widths = new LinkedHashMap<>();
        for (Column<R> column : columns.inTerminal()) {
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

    private String text(Column<R> column, R row) {
        String text = column.text(row, 0, lookup);
        return text.isEmpty() ? "-" : text;
    }

    private String line(Map<Column<R>, Integer> widths, Function<Column<R>, String> text) {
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
