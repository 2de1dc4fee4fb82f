package io.ticketing.app.console.views.blocking;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.EmptyReason;
import io.ticketing.app.console.kit.EmptyView;
import io.ticketing.app.console.kit.Ems;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.LiveCell;
import io.ticketing.app.console.kit.LiveRow;
import io.ticketing.app.console.kit.LiveTable;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.console.kit.TypingGuard;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.console.kit.WindowClocks;
import io.ticketing.app.console.pages.names.ContactPane;
import io.ticketing.app.console.status.LowerBounds;
import io.ticketing.app.console.views.blocking.waitgraph.CyclesPane;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.action.release.SeenLock;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.statistics.blocking.Blocker;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.Exportable;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.KeyText;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignK;
import org.kordamp.ikonli.materialdesign2.MaterialDesignL;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/**
 * Shows a table row for each holder that others wait for, and for each convoy. A row expands into the tree of the
 * blocked clients. Below the table, the pane shows whom to contact about the selected row.
 */
final class BlockersPane extends BorderPane implements View {
    /** Limits the indentation, which would otherwise push the text of deeply nested rows out of its column. */
    private static final int MAX_INDENTS = 8;

    private final Texts texts = Texts.forPackageOf(BlockersPane.class);
    private final BlockersViewModel model;
    private final WindowClocks clocks;
    private final BlockingRoutes routes;
    private final BlockerColumns columns;
    private final LiveTable<LiveRow<BlockerRow>> table;
    private final EmptyView empty = new EmptyView(MaterialDesignL.LOCK_CLOCK, texts, "empty.none");
    private final ContactPane contact;
    private final Label client = Labels.of("", Labels.CUT_IN_MIDDLE);
    private final Button release = Buttons.of(
            "blocker-release", texts.text("release"), MaterialDesignL.LOCK_OPEN_ALERT_OUTLINE, this::release);
    private final Button releaseOwn = Buttons.of(
            "blocker-release-own", texts.text("own.release"), MaterialDesignL.LOCK_OPEN_OUTLINE, this::releaseOwn);
    private final HBox selectionBar;
    private final Label leftOut = Labels.paragraph("", "hint", "left-out");
    private boolean mayRelease;
    private ConsoleState state = ConsoleState.EMPTY;

    BlockersPane(
            BlockersViewModel model,
            NameLookup lookup,
            WindowClocks clocks,
            Supplier<ClockMapping> now,
            BlockingRoutes routes) {
        this.model = model;
        this.clocks = clocks;
        this.routes = routes;
        this.columns = new BlockerColumns(lookup, now);
        this.table = new LiveTable<>("blockers-table", columns, model.shown(), LiveRow::value, clocks.shown());
        this.contact = new ContactPane(lookup);
        this.selectionBar = new Toolbar(
                Buttons.of("blocker-timeline", texts.text("timeline"), MaterialDesignC.CHART_TIMELINE, () -> selected()
                        .ifPresent(row -> routes.open().accept(row.snapshot().subject()))),
                release,
                releaseOwn,
                client,
                contact);
        client.setId("blocker-client");
        release.getStyleClass().add("danger-button");
        release.managedProperty().bind(release.visibleProperty());
        TypingGuard.protect(releaseOwn);
        releaseOwn.managedProperty().bind(releaseOwn.visibleProperty());
        Ems.prefWidth(contact, 400);
        HBox.setHgrow(contact, Priority.ALWAYS);
        contact.setAlignment(Pos.CENTER_LEFT);
        selectionBar.getStyleClass().add("selected-blocker");
        selectionBar.managedProperty().bind(selectionBar.visibleProperty());
        selectionBar
                .visibleProperty()
                .bind(table.getSelectionModel().selectedItemProperty().isNotNull());
        prepareTable();
        setMinHeight(0);
        setCenter(table);
        setBottom(new VBox(leftOut, selectionBar));
        explain(EmptyReason.NONE);
    }

    private void prepareTable() {
        table.setPlaceholder(empty);
        table.setAccessibleText(texts.text("part.BLOCKERS"));
        table.setMinHeight(0);
        table.onOpen(row -> open(row.value()));
        table.onInteraction(() -> model.touch(clocks.paceNanos()));
        table.rowState("holder", row -> row.value().isRoot());
        table.rowState("convoy", row -> row.value().kind() == BlockerRow.Kind.CONVOY);
        table.rowState("key", row -> row.value().kind() == BlockerRow.Kind.KEY);
        table.decorate(
                "CAUSED", (cell, row) -> LowerBounds.mark(cell, row.value().isLowerBound(state.undated())));
        table.decorate("WHO", (cell, row) -> indent(cell, row.value()));
        table.decorate(
                "TREND",
                (cell, row) -> cell.icon(
                        row.value().isRoot() && row.value().blocker().isGrowing() ? MaterialDesignT.TRENDING_UP : null,
                        "mark-warning"));
        table.decorate(
                "PRESENCE",
                (cell, row) -> cell.icon(
                        row.value().isHolder()
                                        && row.value().blocker().holder().presence() == ObservedHolder.Presence.GONE
                                ? MaterialDesignL.LINK_OFF
                                : null,
                        "mark-alarm"));
        table.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.RIGHT || event.getCode() == KeyCode.LEFT) {
                selected()
                        .ifPresent(row ->
                                keepingSelection(() -> model.setOpen(row.blocker(), event.getCode() == KeyCode.RIGHT)));
                event.consume();
            }
        });
    }

    private void indent(LiveCell<?> cell, BlockerRow row) {
        Ikon icon =
                switch (row.kind()) {
                    case HOLDER, CONVOY ->
                        model.isOpen(row.blocker()) ? MaterialDesignC.CHEVRON_DOWN : MaterialDesignC.CHEVRON_RIGHT;
                    case KEY -> MaterialDesignK.KEY_VARIANT;
                    case VICTIM, UNLISTED -> MaterialDesignT.TIMER_SAND;
                };
        cell.icon(icon, "tree-icon");
        String style = "-fx-padding: 0 0.5em 0 " + (0.5 + 1.25 * Math.min(MAX_INDENTS, row.depth())) + "em;";
        if (!style.equals(cell.getStyle())) {
            cell.setStyle(style);
        }
    }

    private void open(BlockerRow row) {
        switch (row.kind()) {
            case HOLDER, CONVOY -> keepingSelection(() -> model.setOpen(row.blocker(), !model.isOpen(row.blocker())));
            case KEY, UNLISTED -> routes.open().accept(new Subject.OfKey(row.key()));
            case VICTIM -> routes.open().accept(row.snapshot().subject());
        }
    }

    private void release() {
        selected().filter(BlockerRow::isHolder).ifPresent(row -> routes.forceReleaseClient()
                .ifPresent(ask -> ask.accept(row.blocker().keys().getFirst().state())));
    }

    private void releaseOwn() {
        selected()
                .flatMap(this::ownKeyOf)
                .flatMap(SeenLock::of)
                .map(Intent.Release::new)
                .ifPresent(routes.releaseOwn());
    }

    /** Returns the key that a row names, if this console holds it. */
    private Optional<ReportedKey> ownKeyOf(BlockerRow row) {
        return row.blocker().keys().stream()
                .map(Blocker.BlockedKey::state)
                .filter(key -> row.kind() != BlockerRow.Kind.VICTIM && key.key().equals(row.key()) && state.holds(key))
                .findFirst();
    }

    private Optional<BlockerRow> selected() {
        return Optional.ofNullable(table.getSelectionModel().getSelectedItem()).map(LiveRow::value);
    }

    /**
     * Runs a change and keeps the selection. If the selected row disappears, the root of its tree is selected, never a
     * neighboring row.
     */
    private void keepingSelection(Runnable change) {
        LiveRow<BlockerRow> before = table.getSelectionModel().getSelectedItem();
        change.run();
        if (before != null && !before.equals(table.getSelectionModel().getSelectedItem())) {
            Object root = BlockerRow.of(before.value().blocker()).identity();
            table.getSelectionModel().clearSelection();
            model.shown().reversed().stream()
                    .filter(row -> row.equals(before) || row.value().identity().equals(root))
                    .findFirst()
                    .ifPresent(table.getSelectionModel()::select);
        }
    }

    @Override
    public void accept(Frame frame) {
        state = frame.state();
        table.setStale(!frame.state().link().isLive());
        mayRelease = routes.forceReleaseClient().isPresent() && CyclesPane.allowsRelease(frame.state());
        explain(EmptyReason.of(frame.state()));
    }

    private void explain(EmptyReason reason) {
        empty.showMessage("empty." + reason.id());
        empty.setButton(reason == EmptyReason.NONE ? texts.text("empty.button") : "", routes.connect());
    }

    @Override
    public void tick(long nowNanos) {
        keepingSelection(() -> model.tick(clocks.paceNanos()));
        table.render(nowNanos);
        selected().ifPresent(this::describe);
        leftOut.setText(model.leftOut() == 0 ? "" : texts.text("leftout", Formats.count(model.leftOut())));
    }

    private void describe(BlockerRow row) {
        Optional<ReportedKey> own = ownKeyOf(row);
        Optional<Blocker.Convoy> convoy = row.blocker().convoy().filter(_ -> row.isConvoyHolder());
        client.setText(own.map(key -> texts.text("own", KeyText.escaped(key.key()), key.waiters()))
                .or(() -> convoy.map(
                        turns -> texts.text("convoy.why", turns.turns(), Formats.duration(turns.meanTurnNanos()))))
                .orElseGet(() -> row.snapshot().name(NameTable.EMPTY)));
        contact.show(convoy.isPresent() || own.isPresent() ? "" : row.snapshot().address(), row.key());
        release.setVisible(mayRelease && row.isHolder() && own.isEmpty());
        releaseOwn.setVisible(mayRelease && own.isPresent());
    }

    @Override
    public List<Exportable> exports(Supplier<ClockMapping> now) {
        return List.of(new Exportable.Table("blockers", () -> columns.sheet(model.all(), now.get())));
    }
}
