package io.ticketing.app.ui.nodes;

import io.ticketing.app.state.ReplicaRow;
import io.ticketing.app.state.ReplicaState;
import io.ticketing.app.ui.kit.EmptyView;
import io.ticketing.app.ui.kit.Icons;
import io.ticketing.app.ui.kit.LiveRow;
import io.ticketing.app.ui.kit.LiveTable;
import io.ticketing.app.ui.kit.ShownLists;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import java.util.List;
import java.util.Optional;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TableView;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/** The selected node: its link in full, and of a follower its keys beside the leader's. */
final class ReplicaPane extends StackPane {
    private final Texts texts;
    private final ReplicaWords words;
    private final NodeWords nodeWords;
    private final NodesViewModel model;
    private final EmptyView nothing = new EmptyView(MaterialDesignC.CURSOR_DEFAULT_CLICK_OUTLINE, "", () -> {});
    private final BorderPane pane = new BorderPane();
    private final Label title = new Label();
    private final Label problem = new Label();
    private final Label summary = new Label();
    private final Label ages = new Label();
    private final Label leftOut = new Label();
    private final ToggleButton differencesOnly;
    private final ObservableList<ReplicaRow> rows = FXCollections.observableArrayList();
    private final LiveTable<ReplicaRow> table = new LiveTable<>("replica-keys", new ReplicaColumns(), rows);
    private List<ReplicaRow> told = List.of();
    private boolean toldDifferencesOnly;

    ReplicaPane(NodesViewModel model, Texts texts) {
        this.model = model;
        this.texts = texts;
        this.words = new ReplicaWords(texts, model.isRecorded());
        this.nodeWords = new NodeWords(texts);
        this.differencesOnly = new ToggleButton(texts.text("differences.only"));
        nothing.say(texts.text("replica.none.title"), texts.text("replica.none.text"));
        pane.setTop(head());
        pane.setCenter(table());
        pane.setBottom(leftOut);
        pane.setVisible(false);
        leftOut.getStyleClass().addAll("hint", "left-out");
        leftOut.managedProperty().bind(leftOut.textProperty().isNotEmpty());
        getChildren().addAll(nothing, pane);
    }

    private Node head() {
        title.getStyleClass().add("strip-title");
        title.setId("replica-title");
        summary.setId("replica-summary");
        for (Label label : List.of(problem, summary, ages)) {
            label.setWrapText(true);
            label.setMinHeight(Region.USE_PREF_SIZE);
            label.managedProperty().bind(label.textProperty().isNotEmpty());
        }
        problem.getStyleClass().add("problem");
        ages.getStyleClass().add("hint");
        differencesOnly.setId("differences-only");
        differencesOnly.setMinWidth(Region.USE_PREF_SIZE);
        Button close = new Button("", Icons.of(MaterialDesignC.CLOSE, "button-icon"));
        close.setAccessibleText(texts.text("close"));
        close.setOnAction(_ -> model.selectedProperty().set(null));
        Region space = new Region();
        HBox.setHgrow(space, Priority.ALWAYS);
        HBox bar = new HBox(8, title, space, differencesOnly, close);
        bar.setAlignment(Pos.CENTER_LEFT);
        VBox head = new VBox(4, bar, problem, summary, ages);
        head.getStyleClass().add("filter-bar");
        return head;
    }

    private TableView<ReplicaRow> table() {
        table.fillWidth(0.3);
        table.decorate("difference", (cell, row) -> {
            switch (row.difference()) {
                case NONE -> cell.setGraphic(null);
                case LAG -> cell.icon(MaterialDesignT.TIMER_SAND, "mark-warning");
                case REAL -> cell.icon(MaterialDesignA.ALERT_OCTAGON, "mark-alarm");
            }
        });
        EmptyView empty = new EmptyView(MaterialDesignT.TABLE_LARGE, "", () -> {});
        empty.say(texts.text("replica.empty.title"), texts.text("replica.empty.text"));
        table.setPlaceholder(empty);
        table.accessibleTextProperty().bind(title.textProperty());
        return table;
    }

    /** Shows the selected node as it is at this instant. */
    void tick(long nowNanos) {
        Optional<LiveRow<NodeRow>> line = model.selectedLine();
        nothing.setVisible(line.isEmpty());
        pane.setVisible(line.isPresent());
        line.ifPresent(selected -> show(selected.value(), nowNanos));
    }

    private void show(NodeRow row, long nowNanos) {
        Optional<ReplicaState> replica = model.replica();
        title.setText(texts.text(
                row.leads() ? "replica.title.leader" : "replica.title",
                row.node().name()));
        problem.setText(
                row.node().isLive() ? "" : nodeWords.link(row.node(), nowNanos).bottom());
        summary.setText(words.summary(row, replica));
        ages.setText(replica.filter(ReplicaState::isRead)
                .map(_ -> words.ages(row, model.leader().map(LiveRow::value), nowNanos))
                .orElse(""));
        table.setVisible(replica.filter(ReplicaState::isRead).isPresent());
        differencesOnly.setVisible(table.isVisible());
        showRows(replica);
    }

    @SuppressWarnings("ReferenceEquality") // An unchanged value is the same object, and a large one.
    private void showRows(Optional<ReplicaState> replica) {
        List<ReplicaRow> next = replica.map(ReplicaState::rows).orElse(List.of());
        int notTold = replica.map(ReplicaState::leftOut).orElse(0);
        leftOut.setText(notTold == 0 ? "" : texts.text("replica.leftout", Formats.count(notTold)));
        if (next != told || toldDifferencesOnly != differencesOnly.isSelected()) {
            told = next;
            toldDifferencesOnly = differencesOnly.isSelected();
            List<ReplicaRow> passing = toldDifferencesOnly
                    ? next.stream()
                            .filter(row -> row.difference() != ReplicaRow.Difference.NONE)
                            .toList()
                    : next;
            ShownLists.update(rows, passing);
        }
    }
}
