package io.ticketing.app.console.kit;

import io.ticketing.app.operations.output.drawing.Drawing;
import io.ticketing.app.operations.output.drawing.DrawingElement;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.output.export.Picture;
import javafx.geometry.VPos;
import javafx.scene.SnapshotParameters;
import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.image.PixelFormat;
import javafx.scene.image.WritableImage;
import javafx.scene.shape.ArcType;
import javafx.scene.text.TextAlignment;
import javafx.scene.transform.Transform;

/** Paints drawings on a JavaFX canvas. Use it only on the JavaFX thread. */
public final class Painter {
    private static final double SHARPNESS = 2;

    private final GraphicsContext canvas;
    private final ThemeColours colours;

    public Painter(GraphicsContext canvas, ThemeColours colours) {
        this.canvas = canvas;
        this.colours = colours;
    }

    /** Rasterizes the drawing at twice its size, so that it is sharp on high-resolution screens too. */
    public static Picture.Pixels pixels(Drawing drawing, ThemeColours colours) {
        Canvas canvas = new Canvas(drawing.width(), drawing.height());
        new Painter(canvas.getGraphicsContext2D(), colours).paint(drawing);
        SnapshotParameters parameters = new SnapshotParameters();
        parameters.setTransform(Transform.scale(SHARPNESS, SHARPNESS));
        WritableImage image = canvas.snapshot(parameters, null);
        int width = (int) image.getWidth();
        int height = (int) image.getHeight();
        int[] pixels = new int[width * height];
        image.getPixelReader().getPixels(0, 0, width, height, PixelFormat.getIntArgbInstance(), pixels, 0, width);
        return new Picture.Pixels(width, height, pixels);
    }

    /** Paints the drawing with an opaque background, which covers the canvas's previous content. */
    public void paint(Drawing drawing) {
        paint(new DrawingElement.Box(0, 0, drawing.width(), drawing.height(), ThemeColour.SURFACE, 1));
        canvas.setTextBaseline(VPos.CENTER);
        drawing.elements().forEach(this::paint);
    }

    private void paint(DrawingElement element) {
        switch (element) {
            case DrawingElement.Box box -> {
                fill(box.colour(), box.opacity());
                canvas.fillRect(box.x(), box.y(), box.width(), box.height());
            }
            case DrawingElement.Panel panel -> {
                fill(panel.colour(), panel.opacity());
                double corner = 2 * panel.radius();
                canvas.fillRoundRect(panel.x(), panel.y(), panel.width(), panel.height(), corner, corner);
            }
            case DrawingElement.Outline outline -> {
                stroke(outline.colour(), 1, 1);
                if (outline.isDashed()) {
                    canvas.setLineDashes(2, 2);
                }
                canvas.strokeRect(outline.x(), outline.y(), outline.width(), outline.height());
                canvas.setLineDashes();
            }
            case DrawingElement.Line line -> {
                stroke(line.colour(), line.width(), line.opacity());
                canvas.strokeLine(line.fromX(), line.fromY(), line.toX(), line.toY());
            }
            case DrawingElement.Sector(
                    double x,
                    double y,
                    double radius,
                    double start,
                    double extent,
                    ThemeColour colour) -> {
                fill(colour, 1);
                canvas.fillArc(
                        x - radius, y - radius, 2 * radius, 2 * radius, 90 - 360 * start, -360 * extent, ArcType.ROUND);
            }
            case DrawingElement.CentredText text -> {
                fill(text.colour(), 1);
                canvas.setFont(Fonts.sans(text.size(), text.isBold()));
                canvas.setTextAlign(TextAlignment.CENTER);
                canvas.fillText(MissingLetters.escaped(text.text()), text.x(), text.y());
                canvas.setTextAlign(TextAlignment.LEFT);
            }
            case DrawingElement.Text text -> {
                fill(text.colour(), 1);
                canvas.setFont(Fonts.sans(text.size(), false));
                canvas.fillText(MissingLetters.escaped(text.text()), text.x(), text.y());
            }
        }
    }

    private void fill(ThemeColour colour, double opacity) {
        canvas.setGlobalAlpha(opacity);
        canvas.setFill(colours.of(colour));
    }

    private void stroke(ThemeColour colour, double width, double opacity) {
        canvas.setGlobalAlpha(opacity);
        canvas.setStroke(colours.of(colour));
        canvas.setLineWidth(width);
    }
}
