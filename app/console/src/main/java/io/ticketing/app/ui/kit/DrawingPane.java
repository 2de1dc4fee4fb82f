package io.ticketing.app.ui.kit;

import io.ticketing.app.drawing.Sketch;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.geometry.Point2D;
import javafx.scene.canvas.Canvas;
import javafx.scene.layout.Region;

/** A canvas that is redrawn whenever its size changes, and on request. Use it only on the JavaFX thread. */
public final class DrawingPane extends Region {
    private final ThemeColours colours;
    private final Canvas canvas = new Canvas();
    private final Painter painter;
    private final Consumer<Sketch> artist;
    private Sketch sketch = new Sketch(0, 0, 0);

    /**
     * Creates a pane with its own theme colors.
     *
     * @param artist draws into an empty sketch of the pane's size
     */
    public DrawingPane(Consumer<Sketch> artist) {
        this(new ThemeColours(), artist);
        getChildren().addFirst(colours.node());
    }

    /** Creates a pane that shares its theme colors with other panes. The colors' node must already be in the scene. */
    public DrawingPane(ThemeColours colours, Consumer<Sketch> artist) {
        this.colours = colours;
        this.painter = new Painter(canvas.getGraphicsContext2D(), colours);
        this.artist = artist;
        canvas.setManaged(false);
        getChildren().add(canvas);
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
        return sketch.cutTextAt(place.getX(), place.getY());
    }

    /** Redraws the pane. */
    public void draw() {
        sketch = new Sketch(canvas.getWidth(), canvas.getHeight(), colours.em());
        artist.accept(sketch);
        painter.paint(sketch.done());
    }
}
