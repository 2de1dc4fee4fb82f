package io.ticketing.app.console.kit;

import io.ticketing.app.operations.output.drawing.Drawing;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.geometry.Point2D;
import javafx.scene.canvas.Canvas;
import javafx.scene.layout.Region;
import javafx.scene.paint.Paint;
import javafx.scene.shape.Rectangle;
import org.jspecify.annotations.Nullable;

/** A canvas that is redrawn whenever its size changes, and on request. Use it only on the JavaFX thread. */
public final class DrawingPane extends Region {
    private final ThemeColours colours;
    private final Canvas canvas = new Canvas();
    private final Painter painter;
    private final Consumer<DrawingBuilder> renderer;
    private DrawingBuilder builder = new DrawingBuilder(0, 0, 0);
    private @Nullable Painted painted;

    /** Everything that determines the pixels of the canvas. */
    private record Painted(Drawing drawing, List<Paint> colours) {}

    /**
     * Creates a pane with its own theme colors.
     *
     * @param renderer draws into an empty builder of the pane's size
     */
    public DrawingPane(Consumer<DrawingBuilder> renderer) {
        this(new ThemeColours(), renderer);
        getChildren().addFirst(colours.node());
    }

    /** Creates a pane that shares its theme colors with other panes. The colors' node must already be in the scene. */
    public DrawingPane(ThemeColours colours, Consumer<DrawingBuilder> renderer) {
        this.colours = colours;
        this.painter = new Painter(canvas.getGraphicsContext2D(), colours);
        this.renderer = renderer;
        canvas.setManaged(false);
        getChildren().add(canvas);
        // This invisible shape changes its color with the theme, and the layout pass then redraws the canvas.
        Rectangle themeProbe = new Rectangle();
        themeProbe.getStyleClass().add("swatch-surface");
        themeProbe.setManaged(false);
        themeProbe.setVisible(false);
        themeProbe.fillProperty().addListener((_, _, _) -> requestLayout());
        getChildren().add(themeProbe);
    }

    @Override
    protected void layoutChildren() {
        canvas.setWidth(getWidth());
        canvas.setHeight(getHeight());
        draw();
    }

    /** Returns the full text of the truncated text at the given scene coordinates, if there is one. */
    Optional<String> cutTextAt(double sceneX, double sceneY) {
        Point2D place = sceneToLocal(sceneX, sceneY);
        return builder.truncatedTextAt(place.getX(), place.getY());
    }

    /** Builds the drawing anew, and paints it unless the canvas already shows the same. */
    public void draw() {
        builder = new DrawingBuilder(canvas.getWidth(), canvas.getHeight(), colours.em(), MissingLetters::escaped);
        renderer.accept(builder);
        Painted next = new Painted(builder.build(), colours.all());
        if (!next.equals(painted)) {
            painted = next;
            painter.paint(next.drawing());
        }
    }
}
