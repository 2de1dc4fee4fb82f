package io.ticketing.app.console.views.patterns;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.EmptyReason;
import io.ticketing.app.console.kit.Inputs;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.LiveCell;
import io.ticketing.app.console.kit.LiveRow;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Segments;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.console.kit.WindowClocks;
import io.ticketing.app.console.views.patterns.PatternsViewModel.Part;
import io.ticketing.app.operations.analysis.account.ClientBalance;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.statistics.pattern.LeaseFit;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import io.ticketing.app.operations.columns.AccountColumns;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.Exportable;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.keys.KeyPattern;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;
import org.kordamp.ikonli.materialdesign2.MaterialDesignI;

/** Shows the account by pattern or by client beside its usual values, and whether the leases of each pattern fit. */
public final class PatternsView extends BorderPane implements View {
    private final Texts texts = Texts.forPackageOf(PatternsView.class);
    private final PatternsViewModel model;
    private final WindowClocks clocks;
    private final RowsTable<PatternSummary> patterns;
    private final RowsTable<ClientBalance> clients;
    private final RowsTable<PatternSummary> leases;
    private final TextField filter = Inputs.filter("patterns-filter", texts.text("filter"));
    private final LeasePane lease;
    private boolean isUpdating;
    private EmptyReason reason = EmptyReason.NONE;

    /**
     * Creates the view.
     *
     * @param showKeys shows the keys that match a pattern
     * @param showClient shows the timeline of a client
     * @param connect runs when the user presses the button that is shown while no server is chosen
     */
    public PatternsView(
            PatternsViewModel model,
            WindowClocks clocks,
            Consumer<KeyPattern> showKeys,
            Consumer<Subject> showClient,
            Runnable connect) {
        this.model = model;
        this.clocks = clocks;
        this.patterns = new RowsTable<>("patterns-table", model.patterns, clocks, connect);
        this.clients = new RowsTable<>("clients-table", model.clients, clocks, connect);
        this.leases = new RowsTable<>("leases-table", model.leases, clocks, connect);
        this.lease = new LeasePane(showKeys);
        lease.setVisible(false);
        prepareTables(showClient);
        filter.textProperty().addListener((_, _, typed) -> keepingSelection(() -> model.filter(typed)));
        model.partProperty().subscribe(() -> tick(clocks.shownNanos()));
        getStyleClass().add("patterns-view");
        setMinSize(0, 0);
        setTop(new Toolbar(
                Labels.of(texts.text("title"), "view-title"),
                Segments.of("patterns", part -> texts.text("part." + part), model.partProperty()),
                filter,
                Labels.uncut(texts.text("window.label"), "muted"),
                Segments.of(
                        "patterns",
                        window -> Formats.duration(Duration.ofSeconds(window.seconds())),
                        model.windowProperty())));
        setCenter(tablesAboveLease());
    }

    /** The advice on the lease scrolls if it would take more than half of the height, or the table's last row. */
    private VBox tablesAboveLease() {
        StackPane tables = new StackPane(patterns, clients, leases);
        tables.getStyleClass().add("pattern-tables");
        VBox.setVgrow(tables, Priority.ALWAYS);
        ScrollPane advice = Panes.scrolling(lease);
        advice.getStyleClass().add("lease-scroll");
        advice.setFocusTraversable(true);
        advice.setAccessibleText(texts.text("chart"));
        advice.visibleProperty().bind(lease.visibleProperty());
        advice.managedProperty().bind(lease.visibleProperty());
        // A scroll pane does not ask how high its content is once the texts have wrapped.
        advice.prefViewportHeightProperty().bind(lease.heightProperty());
        VBox both = new VBox(tables, advice);
        both.setMinSize(0, 0);
        advice.maxHeightProperty().bind(both.heightProperty().divide(2));
        return both;
    }

    private RowsTable<?> tableOf(Part part) {
        return switch (part) {
            case BY_PATTERN -> patterns;
            case BY_CLIENT -> clients;
            case LEASES -> leases;
        };
    }

    private void prepareTables(Consumer<Subject> showClient) {
        for (Part part : Part.values()) {
            RowsTable<?> table = tableOf(part);
            table.setAccessibleText(texts.text("part." + part));
            table.visibleProperty().bind(model.partProperty().isEqualTo(part));
            table.sortBy(
                    (column, ascending) -> keepingSelection(() -> table.rows().sortBy(column, ascending)),
                    SortedRows.NO_COLUMN,
                    true);
        }
        FigureCell.install(patterns, AccountColumns.BY_PATTERN);
        FigureCell.install(clients, AccountColumns.BY_CLIENT);
        clients.onOpen(row -> {
            if (!row.value().host().isEmpty()) {
                showClient.accept(new Subject.OfAddress(row.value().host()));
            }
        });
        leases.decorate("VERDICT", (cell, row) -> mark(cell, row.value().fit()));
        followSelection(patterns);
        followSelection(leases);
    }

    private void followSelection(RowsTable<PatternSummary> table) {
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

    /** Shows the pattern's account, with the advice on its lease below it. */
    public void show(KeyPattern pattern) {
        filter.clear();
        model.choose(Optional.of(pattern));
        model.partProperty().set(Part.BY_PATTERN);
        tick(clocks.shownNanos());
        model.selectedIn(model.patterns).ifPresent(patterns::scrollTo);
    }

    /** Clears the filter and the chosen pattern. */
    public void clear() {
        filter.clear();
        model.choose(Optional.empty());
    }

    @Override
    public void accept(Frame frame) {
        Stream.of(Part.values())
                .forEach(part -> tableOf(part).setStale(!frame.state().link().isLive()));
        reason = EmptyReason.of(frame.state());
    }

    @Override
    public void tick(long nowNanos) {
        Part part = model.partProperty().get();
        update(part);
        tableOf(part).explainEmptiness(reason);
        tableOf(part).render(nowNanos);
        switch (part) {
            case BY_PATTERN -> explainSelection(model.patterns);
            case BY_CLIENT -> lease.setVisible(false);
            case LEASES -> explainSelection(model.leases);
        }
    }

    private void update(Part part) {
        keepingSelection(() -> model.update(part, clocks.paceNanos()));
    }

    private void explainSelection(SortedRows<PatternSummary> rows) {
        Optional<PatternSummary> row = model.selectedIn(rows).map(LiveRow::value);
        Optional<KeyPattern> pattern = row.map(PatternSummary::pattern).or(model::chosen);
        lease.setVisible(pattern.isPresent());
        pattern.ifPresent(which -> lease.show(which, row));
    }

    /** Runs a change and restores the selection. When rows change, a table would otherwise select a neighboring row. */
    private void keepingSelection(Runnable change) {
        Optional<LiveRow<ClientBalance>> client =
                Optional.ofNullable(clients.getSelectionModel().getSelectedItem());
        isUpdating = true;
        change.run();
        patterns.select(model.selectedIn(model.patterns));
        leases.select(model.selectedIn(model.leases));
        clients.select(client.filter(clients.getItems()::contains));
        isUpdating = false;
    }

    /** Hidden tables are not kept up to date, so each is updated just before it is exported. */
    @Override
    public List<Exportable> exports(Supplier<ClockMapping> now) {
        return Stream.concat(Stream.of(model.partProperty().get()), Stream.of(Part.values()))
                .distinct()
                .map(part -> new Exportable.Table(
                                exportId(part), () -> tableOf(part).sheet(now.get()))
                        .after(() -> update(part)))
                .toList();
    }

    private static String exportId(Part part) {
        return switch (part) {
            case BY_PATTERN -> "by-pattern";
            case BY_CLIENT -> "by-client";
            case LEASES -> "patterns";
        };
    }
}
