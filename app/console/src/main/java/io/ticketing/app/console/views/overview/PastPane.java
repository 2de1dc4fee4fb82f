package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.RecentInteraction;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;

/** Lists what has ended within the overview's range, and says what is unknown of that time. While an incident is open, the last hour is behind a link. */
final class PastPane extends VBox {
    private static final int INCIDENTS_A_PAGE = 10;
    private static final int OTHERS_A_PAGE = 5;

    private final Texts texts = Texts.forPackageOf(PastPane.class);
    private final ObjectProperty<OverviewRange> range;
    private final OverviewRoutes routes;
    private final LongSupplier paceNanos;
    private final RecentInteraction interaction = new RecentInteraction();
    private final Hyperlink earlier = new Hyperlink("", Icons.of(MaterialDesignH.HISTORY));
    private final Label calm = Labels.note("incidents-none", "hint");
    private final Label watching = Labels.note("incidents-watching", "hint");
    private final DetailsLink opener = new DetailsLink(
            "overview-past", texts.text("past"), isOpen -> texts.text(isOpen ? "past.hide" : "past.show"), this::fold);
    private final VBox content = Panes.column("past-content", 8);
    private final PastTable incidents;
    private final PastTable others;
    private OverviewRange wider = OverviewRange.DAY;
    private @Nullable OverviewRange shownRange;

    PastPane(
            ObjectProperty<OverviewRange> range,
            OverviewRoutes routes,
            LongSupplier paceNanos,
            Consumer<Node> scrollTo) {
        this.range = range;
        this.routes = routes;
        this.paceNanos = paceNanos;
        this.incidents = new PastTable(
                "incidents-ended",
                texts.text("past.incidents"),
                INCIDENTS_A_PAGE,
                List.of(PastColumn.OUTCOME, PastColumn.TEAM, PastColumn.LASTED, PastColumn.FAILED, PastColumn.CULPRIT),
                routes,
                scrollTo::accept);
        this.others = new PastTable(
                "others-ended",
                texts.text("past.others"),
                OTHERS_A_PAGE,
                List.of(PastColumn.OUTCOME, PastColumn.TEAM, PastColumn.FAILED, PastColumn.CULPRIT, PastColumn.LASTED),
                routes,
                scrollTo::accept);
        setId("findings-ended");
        setMinHeight(USE_PREF_SIZE);
        setVisible(false);
        managedProperty().bind(visibleProperty());
        earlier.setId("incidents-earlier");
        earlier.getStyleClass().addAll("link", Labels.CUT_AT_END);
        earlier.visibleProperty().bind(earlier.textProperty().isNotEmpty());
        earlier.managedProperty().bind(earlier.visibleProperty());
        earlier.setOnAction(_ -> range.set(wider));
        addEventFilter(MouseEvent.MOUSE_MOVED, _ -> interaction.note(paceNanos.getAsLong()));
        addEventFilter(ScrollEvent.SCROLL, _ -> interaction.note(paceNanos.getAsLong()));
        opener.setVisible(false);
        opener.managedProperty().bind(opener.visibleProperty());
        content.managedProperty().bind(content.visibleProperty());
        content.getChildren().addAll(calm, incidents, earlier, watching, others);
        getChildren().addAll(opener, content);
    }

    /** Shows a snapshot, unless the user is pointing at a row, which would move. The next snapshot comes within a second. */
    void show(OverviewSnapshot snapshot) {
        if (range.get() != shownRange || !interaction.isRecent(paceNanos.getAsLong())) {
            refresh(snapshot);
        }
    }

    /** Opens the row of an incident of the range. */
    Optional<PastRow> open(String id, OverviewSnapshot snapshot) {
        refresh(snapshot);
        opener.setOpen(true);
        fold();
        return incidents.open(id);
    }

    private void refresh(OverviewSnapshot snapshot) {
        if (range.get() != shownRange) {
            shownRange = range.get();
            incidents.rewind();
            others.rewind();
        }
        long fromNanos = snapshot.beginningOf(range.get());
        IncidentList list = snapshot.list().since(fromNanos);
        Watching watched = new Watching(snapshot, fromNanos, routes.answers().isPresent());
        List<Past> ended = Past.incidents(list, watched.gaps());
        List<Past> rest = Past.others(list);
        boolean hasDates = Stream.concat(ended.stream(), rest.stream()).mapToLong(Past::sinceNanos).min().stream()
                .anyMatch(nanos -> !snapshot.time(nanos)
                        .equals(Formats.clockTime(snapshot.now().wallMillisAt(nanos))));
        incidents.show(ended, snapshot, hasDates);
        others.show(rest, snapshot, hasDates);
        // The headline speaks for the last hour.
        boolean isCalm = range.get() != OverviewRange.HOUR && list.incidents().isEmpty() && watched.isComplete();
        calm.setText(isCalm ? texts.text("past.calm", period(range.get())) : "");
        watching.setText(watched.sentence());
        showEarlier(snapshot, list.incidents().size());
        setVisible(content.getChildren().stream().anyMatch(Node::isManaged));
        boolean isFoldable =
                range.get() == OverviewRange.HOUR && !snapshot.list().open().isEmpty();
        if (isFoldable != opener.isVisible()) {
            opener.setOpen(content.isFocusWithin() || content.isHover());
            opener.setVisible(isFoldable);
        }
        fold();
    }

    private void fold() {
        content.setVisible(opener.isOpen() || !opener.isVisible());
    }

    /** An operator in the morning must learn of last night without choosing a range. */
    private void showEarlier(OverviewSnapshot snapshot, int listed) {
        boolean isWanted = range.get() == OverviewRange.HOUR || listed == 0;
        for (OverviewRange next : OverviewRange.values()) {
            if (isWanted && next.compareTo(range.get()) > 0) {
                int more = snapshot.list()
                                .since(snapshot.beginningOf(next))
                                .incidents()
                                .size()
                        - listed;
                if (more > 0) {
                    wider = next;
                    earlier.setText(texts.text("past.earlier", more, period(next)));
                    return;
                }
            }
        }
        earlier.setText("");
    }

    private String period(OverviewRange of) {
        return texts.text("period." + of);
    }
}
