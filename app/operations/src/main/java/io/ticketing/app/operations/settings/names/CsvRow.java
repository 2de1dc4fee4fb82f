package io.ticketing.app.operations.settings.names;

import io.ticketing.app.operations.output.export.FormulaEscaper;
import java.util.ArrayList;
import java.util.List;

/**
 * A row of a spreadsheet.
 *
 * @param line the line on which the row begins, starting at 1
 * @param cells the cells, without trailing empty cells and without the apostrophes that escape formulas
 */
record CsvRow(int line, List<String> cells) {
    static CsvRow of(int line, List<String> fields) {
        List<String> cells =
                new ArrayList<>(fields.stream().map(FormulaEscaper::unescaped).toList());
        while (!cells.isEmpty() && CellText.clean(cells.getLast()).isEmpty()) {
            cells.removeLast();
        }
        return new CsvRow(line, cells);
    }

    /** Returns the cleaned cells that are not empty. */
    List<String> filled() {
        return cells.stream()
                .map(CellText::clean)
                .filter(cell -> !cell.isEmpty())
                .toList();
    }
}
