package io.ticketing.app.console.views.contention.accounts;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.Ems;
import io.ticketing.app.console.kit.LiveRow;
import io.ticketing.app.console.kit.LiveTable;
import io.ticketing.app.console.kit.ThemeColours;
import io.ticketing.app.console.kit.WindowClocks;
import io.ticketing.app.console.status.LowerBounds;
import io.ticketing.app.console.views.findings.CurrentFindings;
import io.ticketing.app.operations.analysis.statistics.contention.ContentionStatistics;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.UndatedWaits;
import java.util.List;
import java.util.Optional;
import javafx.beans.binding.Bindings;

/** Lists the keys of one pattern that had a wait, a refused request or an expired lease. */
final class KeysTable extends LiveTable<LiveRow<ContentionStatistics>> {
    private static final int MAX_ROWS_IN_SIGHT = 8;
    private static final double ROW_PIXELS = 24;

    private UndatedWaits undated = UndatedWaits.NONE;
    private int rowsInSight = -1;

    /** Creates the table. The node of the colors must be in the scene. */
    KeysTable(
            SortedRows<ContentionStatistics> rows,
            CurrentFindings findings,
            WindowClocks clocks,
            ThemeColours colours) {
        super("contention-table", rows.columns(), rows.shown(), LiveRow::value, clocks.shown());
        setAccessibleText(Texts.forPackageOf(KeysTable.class).text("contended"));
        visibleProperty().bind(Bindings.isNotEmpty(rows.shown()));
        managedProperty().bind(visibleProperty());
        sortBy(rows::sortBy, SortedRows.NO_COLUMN, true);
        onInteraction(() -> rows.touch(clocks.paceNanos()));
        link("SUBJECT", row -> Optional.of(rows.subjectOf(row.value())));
        decorate("SUBJECT", (cell, row) -> findings.mark(cell, rows.findingOf(row.value())));
        decorate("LONGEST", (cell, row) -> LowerBounds.mark(cell, isLowerBound(row.value())));
        draw("TREND", cell -> {
            Sparkline sparkline = new Sparkline(colours);
            return (row, _) -> {
                cell.setGraphic(sparkline);
                sparkline.show(row.value().trend());
            };
        });
    }

    private boolean isLowerBound(ContentionStatistics row) {
        return row.waiting() > 0 && undated.isLowerBound(List.of(row.key()), row.longestSinceNanos());
    }

    void accept(Frame frame) {
        undated = frame.state().undated();
        setStale(!frame.state().link().isLive());
    }

    void tick(long nowNanos) {
        int wanted = Math.min(MAX_ROWS_IN_SIGHT, getItems().size());
        if (wanted != rowsInSight) {
            rowsInSight = wanted;
            Ems.prefHeight(this, (wanted + 1.5) * ROW_PIXELS);
        }
        render(nowNanos);
    }
}
