package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.Card;
import io.ticketing.app.console.kit.DrawingPane;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.views.overview.ActivityCharts.Metric;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.LineChart;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/**
 * Shows the charts of the last hour. Each chart displays the current value, or the value at the time under the pointer.
 * A click shows the server as it was at that time.
 */
final class ChartsPane extends VBox {
    private final Texts texts = Texts.forPackageOf(ChartsPane.class);
    private final Label legend = Labels.paragraph("", "hint");
    private final Label pointed = Labels.paragraph("", "hint");
    private final List<Tile> all;
    private final TileGrid grid;

    /** The charts that were drawn last, to which the pointer's position refers. */
    private ActivityCharts charts;

    private Locale language = Locale.getDefault();

    private Optional<Pointer> pointer = Optional.empty();

    private record Pointer(Tile over, double x) {}

    /**
     * Creates the pane.
     *
     * @param minTileEms the minimum width of a chart
     */
    ChartsPane(OverviewSnapshot first, OverviewRoutes routes, double minTileEms) {
        super(8);
        charts = new ActivityCharts(first);
        all = Stream.of(Metric.values()).map(metric -> new Tile(metric, routes)).toList();
        grid = new TileGrid(minTileEms, all);
        getStyleClass().add("overview-charts");
        legend.setId("overview-legend");
        setVgrow(grid, Priority.ALWAYS);
        // The hidden legend keeps its room, so that the charts do not move under the pointer.
        StackPane below = new StackPane(legend, pointed);
        below.setAlignment(Pos.TOP_LEFT);
        getChildren().addAll(grid, below);
    }

    /**
     * Draws the charts if they have anything new to show.
     *
     * @param isExact whether they must end at the displayed time, even if they would only scroll
     */
    void show(OverviewSnapshot snapshot, boolean isExact) {
        ActivityCharts newest = new ActivityCharts(snapshot);
        if (isExact || !newest.looksLike(charts) || !language.equals(Locale.getDefault())) {
            charts = newest;
            language = Locale.getDefault();
            for (Tile tile : all) {
                tile.chart = charts.chart(tile.metric);
                tile.canvas.draw();
            }
        }
        all.forEach(tile -> tile.now = newest.now(tile.metric));
        legend.setText(charts.legend() + "   " + charts.footnote());
        point(pointer);
    }

    void fit(int maxColumns) {
        grid.fit(maxColumns);
    }

    private void point(Optional<Pointer> at) {
        pointer = at;
        long millis = at.map(it -> it.over().millisAt(it.x())).orElse(0L);
        for (Tile tile : all) {
            tile.figure.setText(
                    ActivityCharts.formatValue(tile.metric, at.isPresent() ? tile.chart.valueAt(millis) : tile.now));
        }
        legend.setVisible(at.isEmpty());
        pointed.setText(
                at.isEmpty()
                        ? ""
                        : texts.text(
                                "pointed",
                                charts.noteNear(millis)
                                        .map(ActivityCharts.Note::description)
                                        .orElse(Formats.clockTime(millis))));
    }

    private final class Tile extends Card {
        private final Metric metric;
        private final Label figure = Labels.uncut("", "tile-figure");
        private final DrawingPane canvas = new DrawingPane(this::draw);
        private LineChart chart;
        private double now = Double.NaN;
        private DrawingBuilder drawn = new DrawingBuilder(0, 0, 0);

        Tile(Metric metric, OverviewRoutes routes) {
            this.metric = metric;
            this.chart = charts.chart(metric);
            setId("chart-" + metric.name().toLowerCase(Locale.ROOT));
            getStyleClass().add("overview-tile");
            canvas.getStyleClass().add("tile-chart");
            canvas.setOnMouseMoved(event -> point(Optional.of(new Pointer(this, event.getX()))));
            canvas.setOnMouseExited(_ -> point(Optional.empty()));
            canvas.setOnMouseClicked(event -> {
                long millis = millisAt(event.getX());
                Optional<ActivityCharts.Note> note = charts.noteNear(millis);
                routes.moment()
                        .accept(
                                note.flatMap(ActivityCharts.Note::key),
                                charts.nanosAt(note.map(near -> near.marker().wallMillis())
                                        .orElse(millis)));
            });
            setVgrow(canvas, Priority.ALWAYS);
            HBox heading = new HBox(Labels.of(metric.title(), "tile-title"), Panes.spacer(), figure);
            heading.setAlignment(Pos.BASELINE_LEFT);
            getChildren().addAll(heading, canvas);
        }

        private void draw(DrawingBuilder builder) {
            drawn = builder;
            charts.draw(metric, builder);
        }

        private long millisAt(double x) {
            return chart.millisAt(drawn, x);
        }
    }
}
