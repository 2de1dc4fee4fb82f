package io.ticketing.app.console.views.contention.accounts;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.EmptyReason;
import io.ticketing.app.console.kit.EmptyView;
import io.ticketing.app.console.kit.Ems;
import io.ticketing.app.console.kit.LiveRow;
import io.ticketing.app.console.kit.LiveTable;
import io.ticketing.app.console.kit.WindowClocks;
import io.ticketing.app.console.views.findings.CurrentFindings;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.Optional;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;

/** The table of patterns or of clients. It marks the rows that have a finding, and says why it is empty. */
final class RowsTable<V> extends LiveTable<LiveRow<V>> {
    /** This is the height of the titles and one row. */
    private static final double MIN_PIXELS = 72;

    private final Texts texts = Texts.forPackageOf(RowsTable.class);
    private final EmptyView empty = new EmptyView(MaterialDesignA.ASTERISK, texts, "empty.none");
    private final SortedRows<V> rows;
    private final Runnable connect;
    private EmptyReason reason = EmptyReason.NONE;

    RowsTable(String id, SortedRows<V> rows, CurrentFindings findings, WindowClocks clocks, Runnable connect) {
        super(id, rows.columns(), rows.shown(), LiveRow::value, clocks.shown());
        this.rows = rows;
        this.connect = connect;
        setPlaceholder(empty);
        Ems.minHeight(this, MIN_PIXELS);
        onInteraction(() -> rows.touch(clocks.paceNanos()));
        sortBy(rows::sortBy, SortedRows.NO_COLUMN, true);
        decorate(
                rows.columns().onScreen().getFirst().id(),
                (cell, row) -> findings.mark(cell, rows.findingOf(row.value())));
        onOpen(this::choose);
        // When its rows change, the table selects a neighboring row by itself, which is no choice of the user's.
        getSelectionModel().selectedItemProperty().addListener((_, _, row) -> {
            if (row != null && !rows.isArranging() && !Optional.of(row).equals(rows.selected())) {
                choose(row);
            }
        });
    }

    private void choose(LiveRow<V> row) {
        rows.choose(Optional.of(rows.subjectOf(row.value())));
    }

    void accept(Frame frame) {
        setStale(!frame.state().link().isLive());
        reason = EmptyReason.of(frame.state());
    }

    /** Follows the rows, and scrolls to a row that was chosen from elsewhere. */
    void tick(long nowNanos) {
        Optional<LiveRow<V>> row = rows.selected();
        if (!row.equals(Optional.ofNullable(getSelectionModel().getSelectedItem()))) {
            row.ifPresentOrElse(getSelectionModel()::select, getSelectionModel()::clearSelection);
        }
        rows.takeRevealed().ifPresent(this::scrollTo);
        empty.showMessage(rows.isFilteredOut() ? "empty.filtered" : "empty." + reason.id());
        empty.setButton(reason == EmptyReason.NONE ? texts.text("empty.button") : "", connect);
        render(nowNanos);
    }
}
