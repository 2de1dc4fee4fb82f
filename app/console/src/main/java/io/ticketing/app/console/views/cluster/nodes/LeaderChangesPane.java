package io.ticketing.app.console.views.cluster.nodes;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.LiveTable;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.LeaderChange;
import javafx.scene.layout.BorderPane;

/**
 * Lists the leader changes, newest first: who took over from whom, when, in which term, and how long there was no
 * leader.
 */
final class LeaderChangesPane extends BorderPane {

    LeaderChangesPane(NodesViewModel model) {
        Texts texts = Texts.forPackageOf(LeaderChangesPane.class);
        LiveTable<LeaderChange> table = new LiveTable<>("leader-changes", new LeaderChangeColumns(), model.changes());
        table.setAccessibleText(texts.text("changes"));
        table.setPlaceholder(Labels.of(texts.text("changes.none"), "muted"));
        setTop(new Toolbar(
                Labels.title(texts.text("changes")), Panes.spacer(), Labels.of(texts.text("replica.hint"), "hint")));
        setCenter(table);
    }
}
