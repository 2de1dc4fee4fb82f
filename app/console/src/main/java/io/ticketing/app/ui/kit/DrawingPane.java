package io.ticketing.app.ui.kit;

import io.ticketing.app.drawing.Sketch;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.geometry.Point2D;
import javafx.scene.canvas.Canvas;
import javafx.scene.layout.Region;

/** A place that is drawn anew whenever its size changes, and when it is told to. On the JavaFX thread. */
public final class DrawingPane extends Region {
    private final ThemeColours colours;
    private final Canvas canvas = new Canvas();
    private final Painter painter;
    private final Consumer<Sketch> artist;
    private Sketch sketch = new Sketch(0, 0, 0);

    /** @param artist fills an empty sketch of the size there is */
    public DrawingPane(Consumer<Sketch> artist) {
        this(new ThemeColours(), artist);
        getChildren().addFirst(colours.node());
    }

    /** One of many, with the colours of them all, which are in the scene already. */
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

    /** The whole of the cut text at this place of the scene, if one is there. */
    Optional<String> cutTextAt(double sceneX, double sceneY) {
        Point2D place = sceneToLocal(sceneX, sceneY);
        return sketch.cutTextAt(place.getX(), place.getY());
    }

    /** Draws what there is now. */
    public void draw() {
        sketch = new Sketch(canvas.getWidth(), canvas.getHeight(), colours.em());
        artist.accept(sketch);
        painter.paint(sketch.done());
    }
}
