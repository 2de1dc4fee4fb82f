package io.ticketing.app.console.views.contention.accounts;

import io.ticketing.app.console.kit.DrawingPane;
import io.ticketing.app.console.kit.ThemeColours;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import java.util.List;
import javafx.scene.layout.StackPane;
import javafx.scene.paint.Paint;
import org.jspecify.annotations.Nullable;

/** A small bar chart in a table cell, which shows the number of waiters over time. */
final class Sparkline extends StackPane {
    private static final double HEIGHT = 16;

    private final ThemeColours colours;
    private final DrawingPane drawing;
    private List<Integer> values = List.of();
    private @Nullable Paint drawnWith;

    /** Creates the chart with the theme colors of its table. */
    Sparkline(ThemeColours colours) {
        this.colours = colours;
        this.drawing = new DrawingPane(colours, builder -> TrendRenderer.draw(values, builder));
        getStyleClass().add("sparkline");
        getChildren().add(drawing);
        setMinSize(24, HEIGHT);
        setPrefSize(64, HEIGHT);
        setMaxHeight(HEIGHT);
    }

    /** Redraws the chart only if its values or its color have changed. */
    void show(List<Integer> next) {
        Paint colour = colours.of(ThemeColour.WAITING);
        if (!next.equals(values) || !colour.equals(drawnWith)) {
            values = next;
            drawnWith = colour;
            drawing.draw();
        }
    }
}
