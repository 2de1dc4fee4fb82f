package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.Card;
import io.ticketing.app.console.kit.DrawingPane;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.views.overview.ActivityCharts.Metric;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.LineChart;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.css.PseudoClass;
import javafx.geometry.Point2D;
import javafx.geometry.Pos;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

/** One chart of the overview with its title and figure. The pointer and the keyboard choose a moment in it. */
final class ChartTile extends Card {
    /** How near the pointer must come to a marker, and to a peak, in ems. */
    private static final double NOTE_EMS = 0.5;

    private static final double PEAK_EMS = 0.25;

    /** An arrow key moves by half an hour of a day. */
    private static final int STEPS = 48;

    private static final PseudoClass LANES = PseudoClass.getPseudoClass("lanes");

    private final Metric metric;
    private final Listener listener;
    private final Label word = Labels.uncut("", "tile-title");
    private final Label figure = Labels.uncut("", "tile-figure");
    private final DrawingPane canvas = new DrawingPane(this::draw);
    private final Region cursor = new Region();
    private RangeCharts charts;
    private LineChart chart;
    private DrawingBuilder drawn = new DrawingBuilder(0, 0, 0);
    private int step = STEPS;
    private Optional<ChartSpot> typed = Optional.empty();

    interface Listener {
        /** Receives the chosen moment, which changes when the charts scroll under the pointer. */
        void point(Supplier<Optional<ChartSpot>> spot);

        /** Receives a moment that was clicked, with the point of the screen below which more about it may appear. */
        void open(ChartSpot spot, Node owner, Point2D place);
    }

    ChartTile(Metric metric, RangeCharts first, Listener listener) {
        this.metric = metric;
        this.listener = listener;
        this.charts = first;
        this.chart = first.chart(metric);
        setId("chart-" + metric.name().toLowerCase(Locale.ROOT));
        getStyleClass().add("overview-tile");
        canvas.getStyleClass().add("tile-chart");
        canvas.setOnMouseMoved(event -> listener.point(() -> spotAt(event.getX(), event.getY())));
        canvas.setOnMouseExited(_ -> listener.point(Optional::empty));
        canvas.setOnMouseClicked(event -> spotAt(event.getX(), event.getY()).ifPresent(this::open));
        canvas.setFocusTraversable(true);
        canvas.setAccessibleRole(AccessibleRole.IMAGE_VIEW);
        canvas.setOnKeyPressed(this::keyPressed);
        canvas.focusWithinProperty().addListener((_, _, _) -> type(Optional.empty()));
        nameCanvas();
        cursor.getStyleClass().add("tile-cursor");
        cursor.setManaged(false);
        cursor.setMouseTransparent(true);
        cursor.setVisible(false);
        setVgrow(canvas, Priority.ALWAYS);
        Label title = Labels.of(metric.title(), "tile-title");
        HBox heading = new HBox(title, Panes.spacer(), word, figure);
        heading.setAlignment(Pos.BASELINE_LEFT);
        getChildren().addAll(heading, canvas, cursor);
    }

    Metric metric() {
        return metric;
    }

    void show(RangeCharts next) {
        charts = next;
        chart = next.chart(metric);
        canvas.pseudoClassStateChanged(LANES, chart.style().lanes().size() > 1);
        nameCanvas();
        canvas.draw();
    }

    /** Shows the value of the chosen moment, or else the heading. */
    void showFigure(Optional<ChartSpot> spot, RangeCharts.Heading heading) {
        word.setText(spot.isPresent() ? "" : heading.word());
        figure.setText(ActivityCharts.formatValue(
                metric, spot.map(at -> charts.valueAt(metric, at.wallMillis())).orElse(heading.value())));
        canvas.setAccessibleHelp(spot.map(at -> at.words(charts) + ": " + figure.getText())
                .orElseGet(() -> Texts.forPackageOf(ChartTile.class).text("chart.keys")));
        cursor.setVisible(spot.isPresent());
        spot.ifPresent(at -> cursor.resizeRelocate(
                Math.floor(canvas.getLayoutX() + xOf(at)),
                canvas.getLayoutY() + drawn.em(),
                1,
                Math.max(0, canvas.getHeight() - 2.4 * drawn.em())));
    }

    private void nameCanvas() {
        canvas.setAccessibleText(metric.title());
    }

    private void draw(DrawingBuilder builder) {
        drawn = builder;
        charts.draw(metric, builder);
    }

    private double xOf(ChartSpot spot) {
        return chart.xOf(drawn, Math.clamp(spot.wallMillis(), chart.fromMillis(), chart.untilMillis()));
    }

    private Optional<ChartSpot> spotAt(double x, double y) {
        if (charts.placeholder().isPresent()) {
            return Optional.empty();
        }
        long millis = chart.millisAt(drawn, x);
        double emMillis = chart.millisPerPixel(drawn) * drawn.em();
        return charts.noteNear(millis, (long) (NOTE_EMS * emMillis), marker -> chart.isDrawnAt(marker, drawn, y))
                .map(ChartSpot::of)
                .or(() -> Optional.of(ChartSpot.peakNear(charts, metric, millis, (long) (PEAK_EMS * emMillis))));
    }

    private void keyPressed(KeyEvent event) {
        if (event.isAltDown() || event.isShortcutDown() || charts.placeholder().isPresent()) {
            return;
        }
        switch (event.getCode()) {
            case LEFT -> move(-1, event.isShiftDown());
            case RIGHT -> move(1, event.isShiftDown());
            case HOME -> stepTo(0);
            case END -> stepTo(STEPS - 1);
            case ENTER, SPACE -> typed.ifPresentOrElse(this::open, () -> stepTo(STEPS - 1));
            default -> {
                return;
            }
        }
        event.consume();
    }

    private void move(int direction, boolean isToNote) {
        // Another range may have been chosen since the last key.
        Optional<ChartSpot> last = typed.filter(spot -> spot.wallMillis() >= chart.fromMillis());
        if (isToNote) {
            last.orElse(new ChartSpot(Long.MAX_VALUE, Optional.empty()))
                    .nextNote(charts, direction > 0)
                    .ifPresent(next -> {
                        step = (int) ((next.wallMillis() - chart.fromMillis()) / stepMillis());
                        type(Optional.of(next));
                    });
        } else {
            stepTo(last.isPresent() ? step + direction : STEPS - 1);
        }
    }

    private void stepTo(int wanted) {
        step = Math.clamp(wanted, 0, STEPS - 1);
        long half = stepMillis() / 2;
        type(Optional.of(ChartSpot.peakNear(charts, metric, chart.fromMillis() + step * stepMillis() + half, half)));
    }

    private long stepMillis() {
        return Math.max(1, (chart.untilMillis() - chart.fromMillis()) / STEPS);
    }

    private void type(Optional<ChartSpot> spot) {
        typed = spot;
        listener.point(() -> spot);
    }

    private void open(ChartSpot spot) {
        listener.open(spot, canvas, canvas.localToScreen(xOf(spot), canvas.getHeight()));
    }
}
