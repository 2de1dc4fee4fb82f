package io.ticketing.app.ui.overview;

import io.ticketing.app.drawing.LineChart;
import io.ticketing.app.drawing.Sketch;
import io.ticketing.app.ui.kit.DrawingPane;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.overview.ActivityCharts.Metric;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import javafx.scene.control.Label;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** The four charts, each below its figure: that of now, or that of the time under the pointer, to which a click goes back. */
final class ChartsPane extends VBox {
    private final Texts texts = Texts.beside(ChartsPane.class);
    private final Label legend = Labels.paragraph("", "hint");
    private final List<Tile> all;
    private final Tiles tiles;
    private ActivityCharts charts;

    private OptionalDouble pointerX = OptionalDouble.empty();

    ChartsPane(Situation first, Destinations destinations) {
        super(4);
        charts = new ActivityCharts(first);
        all = Stream.of(Metric.values())
                .map(metric -> new Tile(metric, destinations))
                .toList();
        tiles = new Tiles(13, all, List.of(25, 25, 25, 25));
        legend.setId("overview-legend");
        setVgrow(tiles, Priority.ALWAYS);
        getChildren().addAll(tiles, legend);
    }

    void show(Situation situation) {
        charts = new ActivityCharts(situation);
        boolean isLive = situation.state().link().isLive();
        for (Tile tile : all) {
            tile.chart = charts.chart(tile.metric);
            tile.now = isLive ? charts.now(tile.metric) : Double.NaN;
            tile.canvas.draw();
        }
        point(pointerX);
    }

    void fit() {
        tiles.fit();
    }

    private void point(OptionalDouble x) {
        pointerX = x;
        Tile any = all.getFirst();
        long millis = x.isPresent() ? any.millisAt(x.getAsDouble()) : any.chart.untilMillis();
        for (Tile tile : all) {
            tile.figure.setText(
                    ActivityCharts.figure(tile.metric, x.isPresent() ? tile.chart.valueAt(millis) : tile.now));
        }
        legend.setText(
                x.isEmpty()
                        ? charts.legend()
                        : texts.text(
                                "pointed",
                                charts.noteNear(millis)
                                        .map(ActivityCharts.Note::words)
                                        .orElse(Formats.clockTime(millis))));
    }

    private final class Tile extends VBox {
        private final Metric metric;
        private final Label figure = Labels.of("", "tile-figure");
        private final DrawingPane canvas = new DrawingPane(this::draw);
        private LineChart chart;
        private double now = Double.NaN;
        private Sketch drawn = new Sketch(0, 0, 0);

        Tile(Metric metric, Destinations destinations) {
            this.metric = metric;
            this.chart = charts.chart(metric);
            setId("chart-" + metric.name().toLowerCase(Locale.ROOT));
            getStyleClass().add("overview-tile");
            canvas.getStyleClass().add("tile-chart");
            canvas.setOnMouseMoved(event -> point(OptionalDouble.of(event.getX())));
            canvas.setOnMouseExited(_ -> point(OptionalDouble.empty()));
            canvas.setOnMouseClicked(event -> {
                long millis = millisAt(event.getX());
                Optional<ActivityCharts.Note> note = charts.noteNear(millis);
                destinations
                        .moment()
                        .accept(
                                note.flatMap(ActivityCharts.Note::key),
                                charts.nanosAt(note.map(near -> near.marker().wallMillis())
                                        .orElse(millis)));
            });
            setVgrow(canvas, Priority.ALWAYS);
            getChildren().addAll(Labels.of(metric.title(), "muted"), figure, canvas);
        }

        private void draw(Sketch sketch) {
            drawn = sketch;
            chart.draw(sketch);
        }

        private long millisAt(double x) {
            return chart.millisAt(drawn, x);
        }
    }
}
