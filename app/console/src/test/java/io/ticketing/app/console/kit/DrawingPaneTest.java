package io.ticketing.app.console.kit;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.testing.UiRobot;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import java.util.List;
import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.paint.Color;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(UiRobot.class)
class DrawingPaneTest {
    private double boxWidth = 10;

    @Test
    void onlyAChangedDrawingIsPainted() {
        List<Boolean> painted = UiRobot.onFx(() -> {
            DrawingPane pane = new DrawingPane(builder -> builder.box(0, 0, boxWidth, 10, ThemeColour.HELD));
            boolean first = paints(pane);
            boolean unchanged = paints(pane);
            boxWidth++;
            return List.of(first, unchanged, paints(pane));
        });

        assertThat(painted).containsExactly(true, false, true);
    }

    /** Painting sets the canvas's fill, so a fill that survives shows that nothing was painted. */
    private static boolean paints(DrawingPane pane) {
        GraphicsContext canvas = ((Canvas) pane.lookup("Canvas")).getGraphicsContext2D();
        canvas.setFill(Color.PINK);
        pane.draw();
        return !canvas.getFill().equals(Color.PINK);
    }
}
