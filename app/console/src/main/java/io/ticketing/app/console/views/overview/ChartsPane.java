package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.PopOvers;
import io.ticketing.app.console.views.overview.ActivityCharts.Metric;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.output.drawing.Drawing;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.controlsfx.control.PopOver;

/**
 * Shows the charts of the last hour, or of a longer range. Each chart displays the value at the chosen time, or else the
 * current value or a longer range's peak. A click shows the server as it was at that time, or else what is still known about it.
 */
final class ChartsPane extends VBox {
    private final Texts texts = Texts.forPackageOf(ChartsPane.class);
    private final Label legend = Labels.paragraph("", "hint");
    private final Label pointed = Labels.note("overview-pointed", "hint");
    private final OverviewRoutes routes;
    private final List<ChartTile> tiles;
    private final TileGrid grid;
    private OverviewSnapshot snapshot;
    /** Has the current values, which change more often than the hour is drawn. */
    private ActivityCharts newest;
    /** The charts that were drawn last, to which the pointer's position refers. */
    private RangeCharts charts;

    private OverviewRange range = OverviewRange.HOUR;
    private Optional<JournalChartsMaker> maker = Optional.empty();
    private Consumer<IncidentRecord> reveal = _ -> {};
    private Locale language = Locale.getDefault();
    private Supplier<Optional<ChartSpot>> pointer = Optional::empty;

    /**
     * Creates the pane, which shows the hour.
     *
     * @param minTileEms the minimum width of a chart
     */
    ChartsPane(OverviewSnapshot first, OverviewRoutes routes, double minTileEms) {
        super(8);
        this.routes = routes;
        snapshot = first;
        newest = new ActivityCharts(first);
        charts = newest;
        ChartTile.Listener listener = new TileListener();
        tiles = Stream.of(Metric.values())
                .map(metric -> new ChartTile(metric, charts, listener))
                .toList();
        grid = new TileGrid(minTileEms, tiles);
        grid.managedProperty().bind(grid.visibleProperty());
        getStyleClass().add("overview-charts");
        legend.setId("overview-legend");
        setVgrow(grid, Priority.ALWAYS);
        // The hidden legend keeps its room, so that the charts do not move under the pointer.
        StackPane below = new StackPane(legend, pointed);
        below.setAlignment(Pos.TOP_LEFT);
        getChildren().addAll(grid, below);
    }

    /** Shows the model's range from now on, and leads to the incidents of its list. */
    void follow(OverviewViewModel model, JournalChartsMaker longRanges) {
        reveal = model::reveal;
        maker = Optional.of(longRanges);
        model.rangeProperty().subscribe(next -> {
            range = next;
            pointer = Optional::empty;
            longRanges.cancel();
            show(snapshot, true);
        });
    }

    /**
     * Draws the charts if they have anything new to show.
     *
     * @param isExact whether the hour must end at the displayed time, even if it would only scroll
     */
    void show(OverviewSnapshot next, boolean isExact) {
        snapshot = next;
        newest = new ActivityCharts(next);
        if (range != OverviewRange.HOUR) {
            maker.orElseThrow().order(next, range, this::draw);
        } else if (isExact
                || !(charts instanceof ActivityCharts drawn && newest.looksLike(drawn))
                || !language.equals(Locale.getDefault())) {
            draw(newest);
        }
        showSpot();
    }

    private void draw(RangeCharts next) {
        charts = next;
        language = Locale.getDefault();
        // The hour fills within seconds. A long range may stay empty, and says why once instead of five times.
        Optional<String> whyEmpty = next.placeholder().filter(_ -> next instanceof JournalCharts);
        grid.setVisible(whyEmpty.isEmpty());
        legend.setText(whyEmpty.orElseGet(next::legend));
        tiles.forEach(tile -> tile.show(next));
        showSpot();
    }

    void fit(int maxColumns) {
        grid.fit(maxColumns);
    }

    /** Returns the charts of the shown range, for a file that other people read. */
    Drawing drawing() {
        return (range == OverviewRange.HOUR ? new ActivityCharts(snapshot.exported()) : charts).drawing();
    }

    private void showSpot() {
        Optional<ChartSpot> spot = pointer.get();
        RangeCharts heading = charts instanceof ActivityCharts ? newest : charts;
        tiles.forEach(tile -> tile.showFigure(spot, heading.heading(tile.metric())));
        legend.setVisible(spot.isEmpty());
        pointed.setText(spot.map(at -> texts.text(canGoBackTo(at) ? "pointed" : "pointed.gone", at.words(charts)))
                .orElse(""));
    }

    /** The history has nothing of a time in which no node served, even if it reaches further back. */
    private boolean canGoBackTo(ChartSpot spot) {
        return (spot.note().isPresent() || !Double.isNaN(charts.valueAt(Metric.WAITING, spot.wallMillis())))
                && routes.hasMoment().test(snapshot.now().nanosAt(spot.wallMillis()));
    }

    private final class TileListener implements ChartTile.Listener {
        @Override
        public void point(Supplier<Optional<ChartSpot>> spot) {
            pointer = spot;
            showSpot();
        }

        @Override
        public void open(ChartSpot spot, Node owner, Point2D place) {
            RangeCharts clicked = charts;
            Runnable tell = () -> {
                if (owner.getScene() != null && owner.getScene().getWindow().isShowing()) {
                    PopOver popOver = PopOvers.create(PopOver.ArrowLocation.TOP_CENTER);
                    popOver.setContentNode(new MomentCard(snapshot, clicked, spot, incident -> {
                        popOver.hide();
                        reveal.accept(incident);
                    }));
                    popOver.show(owner, place.getX(), place.getY());
                }
            };
            if (canGoBackTo(spot)) {
                routes.exactMoment()
                        .goTo(
                                spot.note().flatMap(ActivityCharts.Note::key),
                                snapshot.now().nanosAt(spot.wallMillis()),
                                tell);
            } else {
                tell.run();
            }
        }
    }
}
