package io.ticketing.app.console.views.patterns;

import io.ticketing.app.console.kit.EmptyReason;
import io.ticketing.app.console.kit.EmptyView;
import io.ticketing.app.console.kit.LiveRow;
import io.ticketing.app.console.kit.LiveTable;
import io.ticketing.app.console.kit.WindowClocks;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.Sheet;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.Optional;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;

/** One of the tables of the Patterns view. While it is empty, it says why. */
final class RowsTable<V> extends LiveTable<LiveRow<V>> {
    private final Texts texts = Texts.forPackageOf(RowsTable.class);
    private final EmptyView empty = new EmptyView(MaterialDesignA.ASTERISK, texts, "empty.none");
    private final SortedRows<V> rows;
    private final Runnable connect;

    RowsTable(String id, SortedRows<V> rows, WindowClocks clocks, Runnable connect) {
        super(id, rows.columns(), rows.shown(), LiveRow::value, clocks.shown());
        this.rows = rows;
        this.connect = connect;
        setPlaceholder(empty);
        setMinHeight(0);
        onInteraction(() -> rows.touch(clocks.paceNanos()));
    }

    SortedRows<V> rows() {
        return rows;
    }

    void explainEmptiness(EmptyReason reason) {
        empty.showMessage(rows.isFilteredOut() ? "empty.filtered" : "empty." + reason.id());
        empty.setButton(reason == EmptyReason.NONE ? texts.text("empty.button") : "", connect);
    }

    void select(Optional<LiveRow<V>> row) {
        if (!row.equals(Optional.ofNullable(getSelectionModel().getSelectedItem()))) {
            row.ifPresentOrElse(getSelectionModel()::select, getSelectionModel()::clearSelection);
        }
    }

    Sheet<V> sheet(ClockMapping now) {
        return rows.columns().sheet(LiveRow.values(rows.shown()), now);
    }
}
