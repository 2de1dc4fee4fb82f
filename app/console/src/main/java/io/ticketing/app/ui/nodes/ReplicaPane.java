package io.ticketing.app.ui.nodes;

import io.ticketing.app.state.ReplicaRow;
import io.ticketing.app.state.ReplicaState;
import io.ticketing.app.ui.kit.EmptyView;
import io.ticketing.app.ui.kit.Icons;
import io.ticketing.app.ui.kit.WholeNumbers;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import io.ticketing.protocol.KeyText;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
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
    private final TableView<ReplicaRow> table = new TableView<>(rows);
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
        table.setId("replica-keys");
        table.getStyleClass().addAll("dense", "replica-table");
        table.setFixedCellSize(22);
        table.setColumnResizePolicy(TableView.CONSTRAINED_RESIZE_POLICY_LAST_COLUMN);
        table.getColumns()
                .setAll(List.of(
                        column("key", 150, "plain", row -> KeyText.escaped(row.key())),
                        tokenColumn("here", ReplicaRow::here),
                        tokenColumn("atleader", ReplicaRow::leader),
                        column("difference", 180, "plain", words::difference)));
        EmptyView empty = new EmptyView(MaterialDesignT.TABLE_LARGE, "", () -> {});
        empty.say(texts.text("replica.empty.title"), texts.text("replica.empty.text"));
        table.setPlaceholder(empty);
        table.accessibleTextProperty().bind(title.textProperty());
        return table;
    }

    private TableColumn<ReplicaRow, ReplicaRow> tokenColumn(String name, ToLongFunction<ReplicaRow> token) {
        TableColumn<ReplicaRow, ReplicaRow> column =
                column(name, 90, "figure", row -> words.token(token.applyAsLong(row)));
        WholeNumbers.fit(table, column);
        return column;
    }

    private TableColumn<ReplicaRow, ReplicaRow> column(
            String name, double width, String styleClass, Function<ReplicaRow, String> value) {
        TableColumn<ReplicaRow, ReplicaRow> column = new TableColumn<>(texts.text("replica.column." + name));
        column.setPrefWidth(width);
        column.setSortable(false);
        column.setReorderable(false);
        column.setCellValueFactory(features -> new ReadOnlyObjectWrapper<>(features.getValue()));
        column.setCellFactory(_ -> new ReplicaCell(styleClass, value, name.equals("difference")));
        return column;
    }

    /** Shows the selected node as it is at this instant. */
    void tick(long nowNanos) {
        Optional<NodeLine> line = model.selectedLine();
        nothing.setVisible(line.isEmpty());
        pane.setVisible(line.isPresent());
        line.ifPresent(selected -> show(selected.row(), nowNanos));
    }

    private void show(NodeRow row, long nowNanos) {
        Optional<ReplicaState> replica = model.replica();
        title.setText(texts.text(
                row.leads() ? "replica.title.leader" : "replica.title",
                row.node().name()));
        problem.setText(
                row.node().isLive()
                        ? ""
                        : nodeWords.of(NodeColumn.LINK, row, nowNanos).bottom());
        summary.setText(words.summary(row, replica));
        ages.setText(replica.filter(ReplicaState::isRead)
                .map(_ -> words.ages(row, model.leader().map(NodeLine::row), nowNanos))
                .orElse(""));
        table.setVisible(replica.filter(ReplicaState::isRead).isPresent());
        differencesOnly.setVisible(table.isVisible());
        showRows(replica);
    }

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
            if (!rows.equals(passing)) {
                rows.setAll(passing);
            }
        }
    }

    /** A text; where it tells the difference, with a shape for it. */
    private static final class ReplicaCell extends TableCell<ReplicaRow, ReplicaRow> {
        private final Function<ReplicaRow, String> value;
        private final boolean marked;

        ReplicaCell(String styleClass, Function<ReplicaRow, String> value, boolean marked) {
            this.value = value;
            this.marked = marked;
            getStyleClass().add(styleClass);
        }

        @Override
        protected void updateItem(@Nullable ReplicaRow row, boolean empty) {
            super.updateItem(row, empty);
            setText(row == null || empty ? null : value.apply(row));
            setGraphic(row == null || empty || !marked ? null : mark(row.difference()));
        }

        private static @Nullable Node mark(ReplicaRow.Difference difference) {
            return switch (difference) {
                case NONE -> null;
                case LAG -> Icons.of(MaterialDesignT.TIMER_SAND, "mark-warning");
                case REAL -> Icons.of(MaterialDesignA.ALERT_OCTAGON, "mark-alarm");
            };
        }
    }
}
