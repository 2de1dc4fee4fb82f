package io.ticketing.app.console.views.patterns;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.EmptyReason;
import io.ticketing.app.console.kit.EmptyView;
import io.ticketing.app.console.kit.EnumToggleBar;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.LiveCell;
import io.ticketing.app.console.kit.LiveRow;
import io.ticketing.app.console.kit.LiveTable;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.console.kit.WindowClocks;
import io.ticketing.app.operations.analysis.statistics.pattern.LeaseFit;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import io.ticketing.app.operations.columns.PatternColumns;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.Exportable;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.keys.KeyPattern;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.scene.layout.BorderPane;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;
import org.kordamp.ikonli.materialdesign2.MaterialDesignI;

/**
 * Lists the key patterns (such as {@code order:*}), and shows for each whether its lease is long enough or needlessly
 * long.
 */
public final class PatternsView extends BorderPane implements View {
    private final Texts texts = Texts.forPackageOf(PatternsView.class);
    private final PatternsViewModel model;
    private final WindowClocks clocks;
    private final Runnable connect;
    private final LiveTable<LiveRow<PatternSummary>> table;
    private final EmptyView empty = new EmptyView(MaterialDesignA.ASTERISK, texts, "empty.none");
    private final LeasePane lease;
    private boolean isUpdating;
    private EmptyReason reason = EmptyReason.NONE;

    /**
     * Creates the view.
     *
     * @param showKeys shows the keys that match a pattern
     * @param connect runs when the user presses the button that is shown while no server is chosen
     */
    public PatternsView(PatternsViewModel model, WindowClocks clocks, Consumer<KeyPattern> showKeys, Runnable connect) {
        this.model = model;
        this.clocks = clocks;
        this.connect = connect;
        this.table =
                new LiveTable<>("patterns-table", PatternColumns.ALL, model.shown(), LiveRow::value, clocks.shown());
        this.lease = new LeasePane(showKeys);
        lease.managedProperty().bind(lease.visibleProperty());
        lease.setVisible(false);
        prepareTable();
        getStyleClass().add("patterns-view");
        setMinSize(0, 0);
        setTop(new Toolbar(
                Labels.of(texts.text("title"), "view-title"),
                Panes.spacer(),
                Labels.uncut(texts.text("window.label"), "muted"),
                new EnumToggleBar<>(
                        "patterns", window -> texts.text("window", window.seconds() / 60), model.windowProperty())));
        setCenter(table);
        setBottom(lease);
        explain();
    }

    private void prepareTable() {
        table.setPlaceholder(empty);
        table.setAccessibleText(texts.text("title"));
        table.setMinHeight(0);
        table.sortBy(
                (column, ascending) -> keepingSelection(() -> model.sortBy(column, ascending)),
                PatternsViewModel.DEFAULT_SORT_COLUMN,
                true);
        table.onInteraction(() -> model.touch(clocks.paceNanos()));
        table.decorate("VERDICT", (cell, row) -> mark(cell, row.value().fit()));
        table.getSelectionModel().selectedItemProperty().addListener((_, _, row) -> {
            if (!isUpdating && row != null) {
                model.choose(Optional.of(row.value().pattern()));
            }
        });
    }

    private static void mark(LiveCell<?> cell, LeaseFit fit) {
        switch (fit) {
            case TOO_SHORT -> cell.icon(MaterialDesignA.ALERT_OCTAGON, "mark-alarm");
            case TIGHT -> cell.icon(MaterialDesignA.ALERT, "mark-warning");
            case FITS -> cell.icon(MaterialDesignC.CHECK_CIRCLE, "mark-good");
            case NEEDLESSLY_LONG, LEFT_TO_EXPIRE -> cell.icon(MaterialDesignI.INFORMATION_OUTLINE, "tree-icon");
            case UNKNOWN -> cell.icon(MaterialDesignH.HELP_CIRCLE_OUTLINE, "tree-icon");
        }
    }

    /** Selects the pattern and scrolls to its row. */
    public void show(KeyPattern pattern) {
        model.choose(Optional.of(pattern));
        tick(clocks.shownNanos());
        model.selected().ifPresent(table::scrollTo);
    }

    /** Clears the chosen pattern. */
    public void clear() {
        model.choose(Optional.empty());
    }

    @Override
    public void accept(Frame frame) {
        table.setStale(!frame.state().link().isLive());
        EmptyReason next = EmptyReason.of(frame.state());
        if (next != reason) {
            reason = next;
            explain();
        }
    }

    private void explain() {
        empty.showMessage("empty." + reason.id());
        empty.setButton(reason == EmptyReason.NONE ? texts.text("empty.button") : "", connect);
    }

    @Override
    public void tick(long nowNanos) {
        keepingSelection(() -> model.tick(clocks.paceNanos()));
        table.render(nowNanos);
        Optional<PatternSummary> row = model.selected().map(LiveRow::value);
        Optional<KeyPattern> pattern = row.map(PatternSummary::pattern).or(model::chosen);
        lease.setVisible(pattern.isPresent());
        pattern.ifPresent(which -> lease.show(which, row));
    }

    /** Runs a change and restores the selection. When rows change, a table would otherwise select a neighboring row. */
    private void keepingSelection(Runnable change) {
        isUpdating = true;
        change.run();
        model.selected()
                .ifPresentOrElse(
                        row -> {
                            if (!row.equals(table.getSelectionModel().getSelectedItem())) {
                                table.getSelectionModel().select(row);
                            }
                        },
                        table.getSelectionModel()::clearSelection);
        isUpdating = false;
    }

    @Override
    public List<Exportable> exports(Supplier<ClockMapping> now) {
        return List.of(new Exportable.Table(
                "patterns", () -> PatternColumns.ALL.sheet(LiveRow.values(model.shown()), now.get())));
    }
}
