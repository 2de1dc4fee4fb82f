package io.ticketing.app.operations.output.drawing;

import io.ticketing.app.operations.platform.words.Markup;
import java.io.IOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;

/** Writes a drawing as SVG 1.1, with one element for each shape. See https://www.w3.org/TR/SVG11. */
public final class Svg {
    private static final String FONT = "system-ui, 'Segoe UI', Roboto, 'DejaVu Sans', sans-serif";

    private final Map<ThemeColour, String> colours;

    /**
     * Creates a writer.
     *
     * @param colours a CSS colour, such as {@code #1f6f43}, for {@link ThemeColour#SURFACE} and for every other theme
     *     colour that the drawings use
     */
    public Svg(Map<ThemeColour, String> colours) {
        this.colours = Map.copyOf(colours);
    }

    /** Writes the drawing as a complete SVG file. */
    public void write(Drawing drawing, Writer to) throws IOException {
        to.write("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n" + element(drawing));
    }

    /** Returns the drawing as an {@code svg} element, which can also be embedded in HTML. */
    public String element(Drawing drawing) {
        String width = number(drawing.width());
        String height = number(drawing.height());
        StringBuilder svg = new StringBuilder("<svg xmlns=\"http://www.w3.org/2000/svg\" width=\""
                + width
                + "\" height=\"" + height + "\" viewBox=\"0 0 " + width + " " + height + "\" font-family=\"" + FONT
                + "\">\n");
        svg.append(element(new DrawingElement.Box(0, 0, drawing.width(), drawing.height(), ThemeColour.SURFACE, 1)));
        for (DrawingElement element : drawing.elements()) {
            svg.append(element(element));
        }
        return svg.append("</svg>\n").toString();
    }

    private String element(DrawingElement element) {
        return switch (element) {
            case DrawingElement.Box box ->
                "<rect" + place(box.x(), box.y(), box.width(), box.height()) + colour("fill", box.colour())
                        + attribute("fill-opacity", box.opacity()) + "/>\n";
            case DrawingElement.Panel panel ->
                "<rect" + place(panel.x(), panel.y(), panel.width(), panel.height()) + attribute("rx", panel.radius())
                        + colour("fill", panel.colour()) + attribute("fill-opacity", panel.opacity()) + "/>\n";
            case DrawingElement.Outline outline ->
                "<rect" + place(outline.x(), outline.y(), outline.width(), outline.height()) + " fill=\"none\""
                        + colour("stroke", outline.colour()) + (outline.isDashed() ? " stroke-dasharray=\"2 2\"" : "")
                        + "/>\n";
            case DrawingElement.Line line ->
                "<line" + attribute("x1", line.fromX()) + attribute("y1", line.fromY()) + attribute("x2", line.toX())
                        + attribute("y2", line.toY()) + colour("stroke", line.colour())
                        + attribute("stroke-width", line.width()) + attribute("stroke-opacity", line.opacity())
                        + "/>\n";
            case DrawingElement.Sector sector ->
                "<path d=\"" + path(sector) + "\"" + colour("fill", sector.colour()) + "/>\n";
            case DrawingElement.CentredText text ->
                "<text" + attribute("x", text.x()) + attribute("y", text.y()) + attribute("font-size", text.size())
                        + " dominant-baseline=\"central\" text-anchor=\"middle\""
                        + (text.isBold() ? " font-weight=\"bold\"" : "") + colour("fill", text.colour()) + ">"
                        + Markup.escaped(text.text()) + "</text>\n";
            case DrawingElement.Text text ->
                "<text" + attribute("x", text.x()) + attribute("y", text.y()) + attribute("font-size", text.size())
                        + " dominant-baseline=\"central\" xml:space=\"preserve\"" + colour("fill", text.colour()) + ">"
                        + Markup.escaped(text.text()) + "</text>\n";
        };
    }

    /** Draws the arc in two halves, because SVG omits an arc that ends where it starts. */
    private static String path(DrawingElement.Sector sector) {
        String arc = " A" + number(sector.radius()) + " " + number(sector.radius()) + " 0 0 1 ";
        return "M" + number(sector.x()) + " " + number(sector.y()) + " L" + onRim(sector, 0) + arc + onRim(sector, 0.5)
                + arc + onRim(sector, 1) + " Z";
    }

    private static String onRim(DrawingElement.Sector sector, double share) {
        double angle = Math.TAU * (sector.start() + share * sector.extent());
        return number(sector.x() + sector.radius() * Math.sin(angle)) + " "
                + number(sector.y() - sector.radius() * Math.cos(angle));
    }

    private static String place(double x, double y, double width, double height) {
        return attribute("x", x) + attribute("y", y) + attribute("width", width) + attribute("height", height);
    }

    private String colour(String name, ThemeColour colour) {
        return " " + name + "=\"" + colours.get(colour) + "\"";
    }

    private static String attribute(String name, double number) {
        return " " + name + "=\"" + number(number) + "\"";
    }

    /** Formats a number with at most two decimals, and with a decimal point in every locale. */
    private static String number(double number) {
        return BigDecimal.valueOf(number)
                .setScale(2, RoundingMode.HALF_UP)
                .stripTrailingZeros()
                .toPlainString();
    }
}
