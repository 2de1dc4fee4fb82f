package io.ticketing.app.ui.blocking;

import io.ticketing.app.drawing.Ink;
import io.ticketing.app.drawing.Sketch;
import io.ticketing.app.export.Exportable;
import io.ticketing.app.export.Instants;
import io.ticketing.app.insight.InsightSnapshot;
import io.ticketing.app.insight.Insights;
import io.ticketing.app.insight.client.Subject;
import io.ticketing.app.insight.contention.HeatMap;
import io.ticketing.app.insight.series.TimeWindow;
import io.ticketing.app.names.Names;
import io.ticketing.app.ui.kit.Charts;
import io.ticketing.app.ui.kit.Choice;
import io.ticketing.app.ui.kit.DrawingPane;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Panes;
import io.ticketing.app.ui.kit.RecentTouch;
import io.ticketing.app.ui.kit.Retranslation;
import io.ticketing.app.ui.kit.ThemeColours;
import io.ticketing.app.ui.kit.View;
import io.ticketing.app.words.Texts;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javafx.beans.property.ObjectProperty;
import javafx.scene.AccessibleRole;
import javafx.scene.Cursor;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.BorderPane;

/**
 * Shows the heat map. The pointer or the arrow keys select a cell and show its description. A click or Enter opens the
 * cell's key at the cell's time.
 */
final class HeatMapPane extends BorderPane implements View {
    private final Texts texts = Texts.beside(HeatMapPane.class);
    private final Insights insights;
    private final Names names;
    private final LongSupplier pace;
    private final Supplier<Instants> now;
    private final BlockingRoutes routes;
    private final ThemeColours colours = new ThemeColours();
    private final DrawingPane canvas = new DrawingPane(colours, this::draw);
    private final ScrollPane scroll = Panes.scrolling(canvas);
    private final Label reading = Labels.of("", "muted");
    private final RecentTouch touch = new RecentTouch();
    private HeatMap map = InsightSnapshot.NONE.heatMap();
    private Optional<HeatMapArtist.Place> cursor = Optional.empty();
    private Object drawn = List.of();

    HeatMapPane(
            Insights insights,
            ObjectProperty<TimeWindow> window,
            Names names,
            LongSupplier pace,
            Supplier<Instants> now,
            BlockingRoutes routes) {
        this.insights = insights;
        this.names = names;
        this.pace = pace;
        this.now = now;
        this.routes = routes;
        getStyleClass().add("heat-map");
        reading.setId("heat-reading");
        scroll.setFitToHeight(true);
        setMinHeight(0);
        setTop(Panes.bar(
                Labels.uncut(texts.text("heat"), "strip-title"),
                reading,
                Panes.spacer(),
                new Choice<>("heat", one -> texts.text("window", one.seconds() / 60), window),
                colours.node()));
        setCenter(scroll);
        handleInput();
        Retranslation.whenDone(this, () -> drawn = List.of());
    }

    private void handleInput() {
        canvas.setId("heat-canvas");
        canvas.setFocusTraversable(true);
        canvas.setAccessibleRole(AccessibleRole.IMAGE_VIEW);
        canvas.accessibleTextProperty().bind(reading.textProperty());
        canvas.setOnMouseMoved(this::point);
        canvas.setOnMouseExited(_ -> cursor = Optional.empty());
        canvas.setOnMouseClicked(event -> {
            point(event);
            cursor.ifPresent(this::open);
        });
        canvas.focusVisibleProperty()
                .addListener((_, _, isFocused) ->
                        cursor = isFocused ? artist().nearest(0, Integer.MAX_VALUE) : Optional.empty());
        canvas.setOnKeyPressed(event -> {
            switch (event.getCode()) {
                case LEFT -> move(0, -1);
                case RIGHT -> move(0, 1);
                case UP -> move(-1, 0);
                case DOWN -> move(1, 0);
                case ENTER -> cursor.ifPresent(this::open);
                default -> {
                    return;
                }
            }
            event.consume();
        });
    }

    private void point(MouseEvent event) {
        touch.note(pace.getAsLong());
        cursor = artist().at(
                        new Sketch(canvas.getWidth(), canvas.getHeight(), colours.em()), event.getX(), event.getY());
        canvas.setCursor(cursor.flatMap(artist()::keyAt).isPresent() ? Cursor.HAND : Cursor.DEFAULT);
    }

    private void move(int rows, int slots) {
        touch.note(pace.getAsLong());
        cursor = cursor.flatMap(place -> artist().nearest(place.row() + rows, place.slot() + slots))
                .or(() -> artist().nearest(0, Integer.MAX_VALUE));
        cursor.ifPresent(
                place -> scroll.setVvalue(place.row() / Math.max(1.0, map.rows().size() - 1)));
    }

    private void open(HeatMapArtist.Place place) {
        artist().keyAt(place).ifPresent(key -> artist().momentOf(place)
                .ifPresentOrElse(nanos -> routes.openAt().accept(key, nanos), () -> routes.open()
                        .accept(new Subject.OfKey(key))));
    }

    private HeatMapArtist artist() {
        return new HeatMapArtist(map, names, now.get());
    }

    private void draw(Sketch sketch) {
        artist().draw(sketch);
        cursor.ifPresent(place -> artist().outline(sketch, place));
    }

    @Override
    public void tick(long nowNanos) {
        if (!touch.lasts(pace.getAsLong())) {
            map = insights.newest().heatMap();
            cursor = cursor.flatMap(place -> artist().nearest(place.row(), place.slot()));
        }
        List<?> next = List.of(map, cursor, colours.of(Ink.SURFACE), colours.em());
        if (!next.equals(drawn)) {
            drawn = next;
            reading.setText(cursor.map(artist()::words)
                    .orElseGet(() -> texts.text(map.rows().isEmpty() ? "heat.empty" : "heat.hint")));
            canvas.setMinHeight(artist().height(colours.em()));
            canvas.draw();
        }
    }

    @Override
    public List<Exportable> exports(Supplier<Instants> moment) {
        return List.of(new Exportable.Chart(
                "heat-map",
                () -> Charts.at(
                        texts.text("heat"),
                        moment.get().nowWallMillis(),
                        Charts.WIDTH,
                        artist().height(Charts.EM),
                        artist()::draw)));
    }
}
