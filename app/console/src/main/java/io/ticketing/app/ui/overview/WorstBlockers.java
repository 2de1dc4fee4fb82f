package io.ticketing.app.ui.overview;

import io.ticketing.app.insight.blocking.Blocker;
import io.ticketing.app.insight.client.Subject;
import io.ticketing.app.table.Columns;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.LiveRow;
import io.ticketing.app.ui.kit.LiveTable;
import io.ticketing.app.ui.kit.Panes;
import io.ticketing.app.ui.kit.ShownLists;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.protocol.Key;
import java.util.List;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignL;

/** The few holders that caused the most waiting. A row leads to its key, a holder's name to its time line. */
final class WorstBlockers extends VBox {
    private static final int SHOWN = 5;

    private final Texts texts = Texts.beside(WorstBlockers.class);
    private final ObservableList<LiveRow<Blocker>> rows = FXCollections.observableArrayList();
    private final LiveTable<LiveRow<Blocker>> table;
    private final Label empty = Labels.of("", "muted");
    private Situation situation;

    WorstBlockers(Situation first, Destinations destinations) {
        this.situation = first;
        this.table = new LiveTable<>("worst-blockers", new WorstColumns(), rows, LiveRow::value, () -> 0);
        getStyleClass().add("overview-tile");
        table.fillWidth(0.5);
        table.setAccessibleText(texts.text("blockers"));
        table.setPlaceholder(empty);
        table.onOpen(row -> destinations.subject().accept(new Subject.OfKey(keyOf(row.value()))));
        table.decorate("holder", (cell, row) -> {
            ObservedHolder holder = row.value().holder();
            boolean isGone = holder.presence() == ObservedHolder.Presence.GONE;
            cell.icon(
                    isGone ? MaterialDesignL.LINK_VARIANT_OFF : MaterialDesignA.ACCOUNT_OUTLINE,
                    isGone ? "mark-alarm" : "plain");
            cell.setOnMouseClicked(click -> {
                if (!cell.isEmpty()) {
                    destinations.subject().accept(row.value().party().subject());
                    click.consume();
                }
            });
        });
        Hyperlink all = new Hyperlink(texts.text("blockers.all"));
        all.setOnAction(_ -> destinations.view().accept("blocking"));
        setVgrow(table, Priority.ALWAYS);
        getChildren().addAll(Panes.row(8, Labels.title(texts.text("blockers")), Panes.spacer(), all), table);
    }

    void show(Situation next) {
        situation = next;
        List<Blocker> worst =
                next.insight().blockers().worst().stream().limit(SHOWN).toList();
        ShownLists.update(rows, LiveRow.updated(rows, worst, WorstBlockers::keyOf));
        boolean isLive = next.state().link().isLive();
        empty.setText(texts.text(isLive ? "blockers.none" : "blockers.unknown"));
        table.setStale(!isLive);
        table.render(next.now().nowNanos());
    }

    private static Key keyOf(Blocker blocker) {
        return blocker.keys().getFirst().key();
    }

    private final class WorstColumns extends Columns<Blocker> {
        WorstColumns() {
            shown("key", 260, (blocker, _) -> situation.names().key(keyOf(blocker)))
                    .styled("subject-cell");
            shown("holder", 260, (blocker, _) -> blocker.party().name(situation.names()))
                    .styled("subject-cell");
            shown(
                    "waiting",
                    120,
                    (blocker, _) -> blocker.isGrowing()
                            ? texts.text("waiting.growing", blocker.waiting())
                            : Formats.count(blocker.waiting()));
            shown("caused", 150, (blocker, _) -> Formats.seconds(blocker.causedNanos()));
            shown("since", 100, (blocker, _) -> situation.time(blocker.sinceNanos()));
        }
    }
}
