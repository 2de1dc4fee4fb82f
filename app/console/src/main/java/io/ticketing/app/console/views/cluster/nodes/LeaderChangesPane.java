package io.ticketing.app.console.views.cluster.nodes;

import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.LiveTable;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.LeaderChange;
import javafx.scene.control.Label;
import javafx.scene.layout.BorderPane;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;

/**
 * Lists the leader changes, newest first: who took over from whom, when, in which term, and how long there was no
 * leader.
 */
final class LeaderChangesPane extends BorderPane {
    private final Texts texts = Texts.forPackageOf(LeaderChangesPane.class);
    private final NodesViewModel model;
    private final Label noLeaderWarning = new Label("", Icons.of(MaterialDesignA.ALERT, "mark-warning"));

    LeaderChangesPane(NodesViewModel model) {
        this.model = model;
        LiveTable<LeaderChange> table = new LiveTable<>("leader-changes", new LeaderChangeColumns(), model.changes());
        table.setAccessibleText(texts.text("changes"));
        table.setPlaceholder(Labels.of(texts.text("changes.none"), "muted"));
        noLeaderWarning.setId("leaderless");
        noLeaderWarning.getStyleClass().add("warning-text");
        noLeaderWarning.managedProperty().bind(noLeaderWarning.visibleProperty());
        setTop(new Toolbar(Labels.title(texts.text("changes")), noLeaderWarning));
        setCenter(table);
    }

    /** Updates the time for which there has been no leader. */
    void tick(long nowNanos) {
        noLeaderWarning.setVisible(model.leaderlessSinceNanos().isPresent());
        model.leaderlessSinceNanos()
                .ifPresent(
                        since -> noLeaderWarning.setText(texts.text("without.now", Formats.seconds(nowNanos - since))));
    }
}
