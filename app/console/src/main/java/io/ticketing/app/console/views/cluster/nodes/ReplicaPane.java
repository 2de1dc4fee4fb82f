package io.ticketing.app.console.views.cluster.nodes;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.EmptyView;
import io.ticketing.app.console.kit.ItemLists;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.LiveRow;
import io.ticketing.app.console.kit.LiveTable;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.ReplicaRow;
import io.ticketing.app.operations.state.ReplicaState;
import java.util.List;
import java.util.Optional;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TableView;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/** Shows the selected node's keys, compared with the leader's where that is possible. */
final class ReplicaPane extends BorderPane {
    private static final PseudoClass LISTING = PseudoClass.getPseudoClass("listing");

    private final Texts texts = Texts.forPackageOf(ReplicaPane.class);
    private final ReplicaFormatter formatter;
    private final NodeFormatter nodeFormatter;
    private final NodesViewModel model;
    private final Label title = Labels.title("");
    private final Label problem = Labels.paragraph("", "problem");
    private final Label summary = Labels.note("replica-summary");
    private final Label ages = Labels.paragraph("", "hint");
    private final Label leftOut = Labels.of("", "hint", "left-out");
    private final ToggleButton differencesOnly;
    private final ObservableList<ReplicaRow> rows = FXCollections.observableArrayList();
    private final LiveTable<ReplicaRow> table = new LiveTable<>("replica-keys", new ReplicaColumns(), rows);
    private final ObservableList<ReplicaRow> uncomparedRows = FXCollections.observableArrayList();
    private final LiveTable<ReplicaRow> uncompared = new LiveTable<>("node-keys", new NodeKeyColumns(), uncomparedRows);
    private List<ReplicaRow> shownRows = List.of();
    private boolean shownDifferencesOnly;

    ReplicaPane(NodesViewModel model) {
        this.model = model;

        this.formatter = new ReplicaFormatter(texts, model.isRecorded());
        this.nodeFormatter = new NodeFormatter(texts);
        this.differencesOnly = new ToggleButton(texts.text("differences.only"));
        setTop(head());
        setCenter(new StackPane(table(), uncomparedTable()));
        setBottom(leftOut);
        setVisible(false);
        managedProperty().bind(visibleProperty());
        // The head's height depends on how its texts wrap, so the style sheet sets the height and the table gives way.
        table.setMinHeight(0);
        uncompared.setMinHeight(0);
        getStyleClass().add("replica-pane");
        leftOut.managedProperty().bind(leftOut.textProperty().isNotEmpty());
    }

    private Node head() {
        title.setId("replica-title");

        differencesOnly.setId("differences-only");
        differencesOnly.setMinWidth(Region.USE_PREF_SIZE);
        Button close = Buttons.icon(
                "replica-close",
                texts.text("close"),
                MaterialDesignC.CLOSE,
                () -> model.selectedProperty().set(null));
        HBox bar = Panes.row(8, title, Panes.spacer(), differencesOnly, close);
        return Panes.column("replica-head", 4, bar, problem, summary, ages);
    }

    private TableView<ReplicaRow> table() {
        table.decorate("difference", (cell, row) -> {
            switch (row.difference()) {
                case NONE, UNKNOWN -> cell.setGraphic(null);
                case LAG -> cell.icon(MaterialDesignT.TIMER_SAND, "mark-warning");
                case REAL -> cell.icon(MaterialDesignA.ALERT_OCTAGON, "mark-alarm");
            }
        });
        table.setPlaceholder(new EmptyView(MaterialDesignT.TABLE_LARGE, texts, "replica.empty"));
        table.accessibleTextProperty().bind(title.textProperty());
        return table;
    }

    private TableView<ReplicaRow> uncomparedTable() {
        uncompared.setPlaceholder(new EmptyView(MaterialDesignT.TABLE_LARGE, texts, "replica.free"));
        uncompared.accessibleTextProperty().bind(title.textProperty());
        return uncompared;
    }

    /** Shows the state of the selected node at the given time. */
    void tick(long nowNanos) {
        Optional<LiveRow<NodeRow>> line = model.selectedLine();
        setVisible(line.isPresent());
        line.ifPresent(selected -> show(selected.value(), nowNanos));
        pseudoClassStateChanged(LISTING, line.isPresent() && (table.isVisible() || uncompared.isVisible()));
    }

    private void show(NodeRow row, long nowNanos) {
        Optional<ReplicaState> replica = model.replica().filter(ReplicaState::isRead);
        title.setText(texts.text(
                row.leads() ? "replica.title.leader" : "replica.title",
                row.node().name()));
        problem.setText(problemOf(row, nowNanos));
        summary.setText(formatter.summary(row, replica));
        ages.setText(replica.map(
                        read -> formatter.ages(row, read, model.leader().map(LiveRow::value), nowNanos))
                .orElse(""));
        table.setVisible(replica.filter(ReplicaState::isCompared).isPresent());
        uncompared.setVisible(replica.isPresent() && !table.isVisible());
        boolean isStale =
                !row.node().isLive() || replica.filter(ReplicaState::isCurrent).isEmpty();
        table.setStale(isStale);
        uncompared.setStale(isStale);
        differencesOnly.setVisible(table.isVisible());
        showRows(replica);
    }

    private String problemOf(NodeRow row, long nowNanos) {
        if (!row.node().isLive()) {
            return nodeFormatter.link(row, nowNanos).bottom();
        }
        return row.node().facts().figures().getLogUnapplied() ? texts.text("replica.unapplied") : "";
    }

    @SuppressWarnings("ReferenceEquality") // The list is large, and is the same object while unchanged.
    private void showRows(Optional<ReplicaState> replica) {
        List<ReplicaRow> next = replica.map(ReplicaState::rows).orElse(List.of());
        int notTold = replica.map(ReplicaState::leftOut).orElse(0);
        leftOut.setText(notTold == 0 ? "" : texts.text("replica.leftout", Formats.count(notTold)));
        if (next != shownRows || shownDifferencesOnly != differencesOnly.isSelected()) {
            shownRows = next;
            shownDifferencesOnly = differencesOnly.isSelected();
            List<ReplicaRow> passing = shownDifferencesOnly
                    ? next.stream()
                            .filter(row -> row.difference() != ReplicaRow.Difference.NONE)
                            .toList()
                    : next;
            ItemLists.update(rows, table.isVisible() ? passing : List.of());
            ItemLists.update(uncomparedRows, uncompared.isVisible() ? next : List.of());
        }
    }
}
