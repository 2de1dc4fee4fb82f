package io.ticketing.app.ui.nodes;

import io.ticketing.app.state.LeaderChange;
import io.ticketing.app.state.NodeState;
import io.ticketing.app.ui.kit.Icons;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Panes;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;

/**
 * Lists the leader changes, newest first: who took over from whom, when, in which term, and how long there was no
 * leader.
 */
final class LeaderChangesList extends BorderPane {
    private final Texts texts;
    private final NodesViewModel model;
    private final Label noLeaderWarning = new Label("", Icons.of(MaterialDesignA.ALERT, "mark-warning"));
    private final ListView<LeaderChange> list;

    LeaderChangesList(NodesViewModel model, Texts texts) {
        this.model = model;
        this.texts = texts;
        this.list = new ListView<>(model.changes());
        list.setId("leader-changes");
        list.getStyleClass().add("leader-changes");
        list.setCellFactory(_ -> new ChangeCell());
        list.setAccessibleText(texts.text("changes"));
        list.setPlaceholder(Labels.of(texts.text("changes.none"), "muted"));
        noLeaderWarning.setId("leaderless");
        noLeaderWarning.getStyleClass().add("warning-text");
        noLeaderWarning.managedProperty().bind(noLeaderWarning.visibleProperty());
        setTop(Panes.column("toolbar", 4, Labels.title(texts.text("changes")), noLeaderWarning));
        setCenter(list);
    }

    /** Updates the time for which there has been no leader. */
    void tick(long nowNanos) {
        noLeaderWarning.setVisible(model.leaderlessSinceNanos().isPresent());
        model.leaderlessSinceNanos()
                .ifPresent(since ->
                        noLeaderWarning.setText(texts.text("noLeaderWarning.now", Formats.seconds(nowNanos - since))));
    }

    private String describe(LeaderChange change) {
        String to = NodeState.nameOf(change.to());
        if (change.isFirst()) {
            return texts.text("change.first", to);
        }
        return change.from() == change.to()
                ? texts.text("change.again", to)
                : texts.text("change", NodeState.nameOf(change.from()), to);
    }

    private final class ChangeCell extends ListCell<LeaderChange> {
        private final Label at = label("event-time", 92);
        private final Label what = label("node-top", 64);
        private final Label term = label("plain", USE_PREF_SIZE);
        private final Label gap = label("muted", 0);
        private final VBox box = new VBox(new HBox(8, at, what, term), gap);

        ChangeCell() {
            box.setAlignment(Pos.CENTER_LEFT);
            // This makes the cell as wide as the list, so that the list does not scroll horizontally.
            setPrefWidth(0);
        }

        private static Label label(String styleClass, double minWidth) {
            Label label = Labels.of("", styleClass);
            label.setMinWidth(minWidth);
            return label;
        }

        @Override
        protected void updateItem(@Nullable LeaderChange change, boolean empty) {
            super.updateItem(change, empty);
            setGraphic(change == null || empty ? null : box);
            if (change != null) {
                at.setText(Formats.timeOfDay(change.wallMillis()));
                what.setText(describe(change));
                term.setText(texts.text("term", Formats.unsigned(change.term())));
                gap.setText(
                        change.isFirst()
                                ? texts.text("change.seen")
                                : texts.text("change.without", Formats.duration(change.leaderlessNanos())));
            }
        }
    }
}
