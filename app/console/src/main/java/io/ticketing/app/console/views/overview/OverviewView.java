package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.fx.FxBridge;
import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Segments;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.console.views.overview.alarms.AlarmsView;
import io.ticketing.app.console.views.overview.answers.ExpectedList;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.analysis.incidents.JournalReach;
import io.ticketing.app.operations.analysis.incidents.PastFilter;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.Exportable;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;

/** The first view of a server. It lists the incidents and findings, with the charts next to or below them. */
public final class OverviewView extends BorderPane implements View {
    /** The minimum width and height of the view, in ems, at which the charts fit next to the list of problems. */
    private static final double WIDE_EMS = 88;

    private static final double HIGH_EMS = 48;
    private static final int CHART_COLUMNS = 3;
    private static final double TILE_EMS = 20;

    private final Texts texts = Texts.forPackageOf(OverviewView.class);
    private final OverviewViewModel model;
    private final IncidentChoice choice;
    private final NodesLine nodes;

    private final Headline headline = new Headline(false);
    private final QueuesCard queues;
    private final FindingList activeList;
    private final PastPane ended;
    private final Optional<ExpectedList> expected;
    private final ChartsPane charts;
    private final AlarmsView alarms;
    private final DetailsLink alarmsSwitch = new DetailsLink(
            "overview-alarms",
            texts.text("thresholds"),
            isOpen -> texts.text(isOpen ? "thresholds.hide" : "thresholds.show"),
            this::toggleAlarms);
    private final VBox content;
    private final ScrollPane scroll;
    private @Nullable OverviewSnapshot shown;
    private boolean wasPaused;

    /**
     * Creates the view.
     *
     * @param dress applies the console's theme to the scene of the full-screen wall display, scaled by the given
     *     percentage
     * @param watchQueues receives the keys whose waiters are needed, whenever they change
     * @param paceNanos the window's real clock, which keeps running while a recording is paused
     */
    public OverviewView(
            OverviewViewModel model,
            AlarmsView alarms,
            OverviewNote note,
            Node saveIncident,
            OverviewRoutes routes,
            JournalChartsMaker longRanges,
            Supplier<JournalReach> reach,
            ObjIntConsumer<Scene> dress,
            Consumer<Set<Key>> watchQueues,
            LongSupplier paceNanos) {
        this.queues = new QueuesCard(watchQueues);
        this.model = model;
        this.choice = routes.choice();
        this.alarms = alarms;
        this.nodes = new NodesLine(routes);
        this.charts = new ChartsPane(model.situation(), routes, TILE_EMS);
        charts.follow(model, longRanges);
        this.activeList = new FindingList("findings-standing", routes, paceNanos);
        this.ended = new PastPane(model, routes, reach, paceNanos, this::scrollTo);
        this.content = new VBox(note, headline, activeList, queues, ended, charts, alarmsSwitch, alarms);
        this.expected = routes.answers().map(answers -> new ExpectedList(answers.names(), answers.openNames()));
        expected.ifPresent(
                list -> content.getChildren().add(content.getChildren().indexOf(charts), list));
        this.scroll = Panes.scrolling(content);
        getStyleClass().add("overview");
        Toolbar bar = new Toolbar(
                Labels.of(texts.text("title"), "view-title"),
                Segments.of("overview-range", OverviewRange::title, model.rangeProperty()),
                nodes,
                Panes.spacer(),
                Buttons.of(
                        "overview-wall",
                        texts.text("wall"),
                        MaterialDesignF.FULLSCREEN,
                        () -> WallDisplay.show(getScene().getWindow(), model, routes, dress)),
                saveIncident);
        bar.getStyleClass().add("overview-bar");
        setTop(bar);
        layOut();
    }

    private void layOut() {
        content.getStyleClass().add("overview-content");
        content.setMinSize(0, USE_PREF_SIZE);
        alarms.setVisible(false);
        alarms.managedProperty().bind(alarms.visibleProperty());

        scroll.setId("overview-scroll");
        scroll.setFitToHeight(true);
        setCenter(scroll);
        // Sizes change during a layout pass, and nodes that are moved then would not be laid out again.
        layoutBoundsProperty().addListener((_, _, _) -> FxBridge.later(this::placeCharts));
        charts.widthProperty().addListener((_, _, _) -> FxBridge.later(this::placeCharts));
    }

    @Override
    public void accept(Frame frame) {
        alarms.accept(frame);
        queues.accept(frame);
        model.accept(frame);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // The snapshot is large, and is the same object while unchanged.
    public void tick(long nowNanos) {
        model.refresh();
        OverviewSnapshot snapshot = model.situation();
        if (snapshot != shown || model.isPaused() != wasPaused) {
            shown = snapshot;
            wasPaused = model.isPaused();
            choice.refresh();
            nodes.show(snapshot);
            headline.show(snapshot);
            activeList.show(snapshot, headline.sentence());
            ended.refresh();
            charts.show(snapshot, model.isPaused());
            placeCharts();
        }
        activeList.showFigures(nowNanos);
        boolean hadQueues = queues.isVisible();
        queues.show(snapshot, nowNanos);
        if (hadQueues != queues.isVisible()) {
            placeCharts();
        }
        expected.ifPresent(ExpectedList::refresh);
        // An empty list would say that no threshold has been exceeded.
        alarmsSwitch.setVisible(!model.situation().hasStopped());
        if (!alarmsSwitch.isVisible() && alarms.isVisible()) {
            showAlarms(false);
        }
        alarms.tick(nowNanos);
        model.takeWanted().ifPresent(this::reveal);
        if (model.takeMatchesWanted()) {
            ended.openMatches();
        }
    }

    /** Waits for the layout, because the charts may still have to make room. */
    private void reveal(IncidentRecord incident) {
        choice.setChosen(incident.id(), true);
        activeList
                .cardOf(incident.id())
                .ifPresentOrElse(
                        card -> FxBridge.later(() -> {
                            card.focus();
                            scrollTo(card);
                        }),
                        () -> ended.open(incident.id())
                                .ifPresent(row -> FxBridge.later(() -> {
                                    row.focus();
                                    scrollTo(row);
                                })));
    }

    /** Scrolls no further than is needed to show a part of the content, or at least its top. */
    private void scrollTo(Node part) {
        applyCss();
        layout();
        double viewHeight = scroll.getViewportBounds().getHeight();
        double hidden = content.getHeight() - viewHeight;
        if (hidden > 0 && part.getScene() != null) {
            Bounds bounds = content.sceneToLocal(part.localToScene(part.getLayoutBounds()));
            double top = Math.max(scroll.getVvalue() * hidden, bounds.getMaxY() + content.getSpacing() - viewHeight);
            scroll.setVvalue(Math.clamp(Math.min(top, bounds.getMinY()) / hidden, 0, 1));
        }
    }

    /**
     * Positions the charts. They fill the view while no problem is active, and otherwise move next to or below the
     * active problems.
     */
    private void placeCharts() {
        double em = alarmsSwitch.getFont().getSize();
        boolean hasFindings = activeList.isVisible() || queues.isVisible();
        boolean isBeside = hasFindings && getWidth() >= WIDE_EMS * em && getHeight() >= HIGH_EMS * em;
        if (isBeside && getRight() == null) {
            content.getChildren().remove(charts);
            setRight(charts);
        } else if (!isBeside && getRight() != null) {
            setRight(null);
            content.getChildren().add(content.getChildren().indexOf(alarmsSwitch), charts);
        }
        Priority growth = hasFindings ? Priority.NEVER : Priority.ALWAYS;
        if (VBox.getVgrow(charts) != growth) {
            VBox.setVgrow(charts, growth);
        }
        charts.fit(isBeside ? 1 : CHART_COLUMNS);
    }

    private void showAlarms(boolean isShown) {
        alarms.setVisible(isShown);
        alarmsSwitch.setOpen(isShown);
        if (isShown) {
            applyCss();
            layout();
            scroll.setVvalue(scroll.getVmax());
        }
    }

    private void toggleAlarms() {
        showAlarms(!alarms.isVisible());
    }

    @Override
    public void showPart(String id) {
        showAlarms(true);
    }

    @Override
    public List<Exportable> exports(Supplier<ClockMapping> now) {
        Exportable findings = new Exportable.Table("findings", () -> {
            OverviewSnapshot snapshot = model.situation().exported();
            return () -> new FindingColumns(snapshot.formatter()).sheet(snapshot.allFindings(), snapshot.now());
        });
        Exportable incidents = new Exportable.Table("incidents", () -> {
            OverviewSnapshot snapshot = model.situation().exported();
            long fromNanos = snapshot.beginningOf(model.rangeProperty().get());
            PastFilter filter = model.matcher();
            List<IncidentList.Row> rows = snapshot.list().since(fromNanos).incidents().stream()
                    .filter(row -> row.incident().state().isOpen() || filter.matches(row))
                    .toList();
            return () -> new IncidentColumns(snapshot.rows()).sheet(rows, snapshot.now());
        });
        Exportable charts = new Exportable.Chart("overview-chart", this.charts::drawing);
        return Stream.of(List.of(findings, incidents), alarms.exports(now), List.of(charts))
                .flatMap(List::stream)
                .toList();
    }
}
