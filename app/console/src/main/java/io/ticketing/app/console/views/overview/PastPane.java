package io.ticketing.app.console.views.overview;

import static io.ticketing.app.console.views.overview.PastColumn.BEGAN;
import static io.ticketing.app.console.views.overview.PastColumn.CULPRIT;
import static io.ticketing.app.console.views.overview.PastColumn.FAILED;
import static io.ticketing.app.console.views.overview.PastColumn.LASTED;
import static io.ticketing.app.console.views.overview.PastColumn.OUTCOME;
import static io.ticketing.app.console.views.overview.PastColumn.TEAM;
import static io.ticketing.app.console.views.overview.PastColumn.TREND;

import io.ticketing.app.console.fx.FxBridge;
import io.ticketing.app.console.kit.FilterKeys;
import io.ticketing.app.console.kit.Inputs;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.operations.analysis.incidents.JournalReach;
import io.ticketing.app.operations.analysis.incidents.PastFilter;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** Lists what has ended within the overview's range, and says what is unknown of that time. While an incident is open, the last hour is behind a link. */
final class PastPane extends VBox implements FilterKeys.ChoosesMatch {
    private static final int INCIDENTS_A_PAGE = 10;
    private static final int OTHERS_A_PAGE = 5;

    /** A pointer that rests for longer has been left there, and must not keep new rows away. */
    private static final long POINTING_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Texts texts = Texts.forPackageOf(PastPane.class);
    private final OverviewViewModel model;
    private final boolean isLive;
    private final Supplier<JournalReach> reach;
    private final LongSupplier paceNanos;
    private final Consumer<Node> scrollTo;
    private final TextField filter = Inputs.filter("past-filter", texts.text("past.filter"));
    private final EarlierLink earlier;
    private final Label calm = Labels.note("incidents-none", "hint");
    private final Label watching = Labels.note("incidents-watching", "hint");
    private final DetailsLink opener = new DetailsLink(
            "overview-past", texts.text("past"), isOpen -> texts.text(isOpen ? "past.hide" : "past.show"), this::fold);
    private final VBox content = Panes.column("past-content", 8);
    private final PastTable incidents;
    private final PastTable others;

    /** The rows that are shown, unless the journal is still loading. */
    private Optional<PastLists> shown = Optional.empty();

    private long pointedNanos;

    PastPane(
            OverviewViewModel model,
            OverviewRoutes routes,
            Supplier<JournalReach> reach,
            LongSupplier paceNanos,
            Consumer<Node> scrollTo) {
        this.model = model;
        this.isLive = routes.answers().isPresent();
        this.reach = reach;
        this.paceNanos = paceNanos;
        this.scrollTo = scrollTo;
        this.earlier = new EarlierLink(model);
        this.incidents = new PastTable(
                "incidents-ended",
                texts.text("past.incidents"),
                INCIDENTS_A_PAGE,
                List.of(OUTCOME, TEAM, LASTED, FAILED, CULPRIT, BEGAN, TREND),
                routes,
                scrollTo);
        this.others = new PastTable(
                "others-ended",
                texts.text("past.others"),
                OTHERS_A_PAGE,
                List.of(OUTCOME, TEAM, FAILED, CULPRIT, LASTED, BEGAN, TREND),
                routes,
                scrollTo);
        setId("findings-ended");
        setMinHeight(USE_PREF_SIZE);
        setVisible(false);
        managedProperty().bind(visibleProperty());
        HBox.setHgrow(filter, Priority.NEVER);
        filter.managedProperty().bind(filter.visibleProperty());
        filter.textProperty().bindBidirectional(model.filterProperty());
        // The field's own focus also comes back with the window's, which must not scroll the rows away.
        sceneProperty().flatMap(Scene::focusOwnerProperty).subscribe(owner -> {
            if (filter.equals(owner)) {
                FxBridge.later(() -> scrollTo.accept(filter));
            }
        });
        addEventFilter(MouseEvent.MOUSE_MOVED, _ -> pointedNanos = paceNanos.getAsLong());
        addEventFilter(ScrollEvent.SCROLL, _ -> pointedNanos = paceNanos.getAsLong());
        setOnMouseExited(_ -> FxBridge.later(this::refresh));
        model.rangeProperty().addListener((_, _, _) -> renew());
        model.filterProperty().addListener((_, _, _) -> renew());
        opener.setVisible(false);
        opener.managedProperty().bind(opener.visibleProperty());
        content.managedProperty().bind(content.visibleProperty());
        content.getChildren().addAll(calm, incidents, earlier, watching, others);
        getChildren().addAll(opener, content);
    }

    /** Opens the row of an incident of the range. */
    Optional<PastRow> open(String id) {
        unfold();
        return incidents.open(id);
    }

    /** Leads to the incidents that match the filter. */
    void openMatches() {
        unfold();
        incidents.openOnlyGroup();
        FxBridge.later(() -> {
            incidents.firstLine().ifPresent(PastSummary::focus);
            scrollTo.accept(incidents);
        });
    }

    @Override
    public void enterAtMatch() {
        incidents.firstLine().or(others::firstLine).ifPresent(line -> {
            line.focus();
            scrollTo.accept(line);
        });
    }

    private void unfold() {
        renew();
        opener.setOpen(true);
        fold();
    }

    private void renew() {
        shown = Optional.empty();
        refresh();
    }

    /** Shows the model's snapshot. While the user points at the rows, none of them comes or goes. */
    void refresh() {
        OverviewSnapshot snapshot = model.situation();
        OverviewRange range = model.rangeProperty().get();
        Watching watched = new Watching(snapshot, snapshot.beginningOf(range), isLive, reach.get());
        PastLists newest = PastLists.of(watched, range);
        boolean isRead = snapshot.list().isCompleteFor(snapshot.state())
                && snapshot.state().link().isLive();
        boolean isPointedAt = isRead && isHover() && paceNanos.getAsLong() - pointedNanos < POINTING_NANOS;
        PastLists lists = shown.filter(_ -> isPointedAt)
                .map(held -> held.renewedBy(newest))
                .orElse(newest);
        shown = Optional.of(lists).filter(_ -> isRead);
        PastFilter matcher = model.matcher();
        String typed = model.filterProperty().get();
        boolean hasDates = lists.hasDates(snapshot);
        PastContent ended = incidents.show(lists.incidents(typed, watched), matcher, snapshot, range, hasDates);
        showTables(ended, others.show(lists.others(typed, watched), matcher, snapshot, range, hasDates), typed);
        // The headline speaks for the last hour.
        boolean isCalm = range != OverviewRange.HOUR
                && ended.total() == 0
                && snapshot.list().open().isEmpty()
                && watched.isComplete();
        calm.setText(isCalm ? texts.text("past.calm", texts.text("period." + range)) : "");
        watching.setText(watched.sentence());
        // An operator in the morning must learn of last night without choosing a range.
        if (range == OverviewRange.HOUR || ended.groups().isEmpty()) {
            earlier.show(snapshot, lists);
        } else {
            earlier.setText("");
        }
        setVisible(content.getChildren().stream().anyMatch(Node::isManaged));
        boolean isFoldable =
                range == OverviewRange.HOUR && !snapshot.list().open().isEmpty();
        if (isFoldable != opener.isVisible()) {
            opener.setOpen(content.isFocusWithin() || content.isHover());
            opener.setVisible(isFoldable);
        }
        fold();
    }

    private void showTables(PastContent ended, PastContent rest, String typed) {
        // A filter that has a text must stay within reach, even if the range is empty.
        incidents.setVisible(!ended.isEmpty() || (rest.isEmpty() && !typed.isEmpty()));
        others.setVisible(!rest.isEmpty());
        (incidents.isVisible() ? incidents : others).adopt(filter);
        filter.setVisible(ended.total() + rest.total() > 1 || !typed.isEmpty() || filter.isFocused());
    }

    private void fold() {
        content.setVisible(opener.isOpen() || !opener.isVisible());
    }
}
