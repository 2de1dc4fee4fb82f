package io.ticketing.app.console.kit;

import io.ticketing.app.operations.output.drawing.ThemeColour;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.paint.Color;
import javafx.scene.paint.Paint;
import javafx.scene.shape.Rectangle;
import javafx.scene.text.Text;

/**
 * Provides the theme's colors for drawings, which CSS cannot style. Each color is read from the fill of an invisible
 * shape.
 */
public final class ThemeColours {
    private final Map<ThemeColour, Rectangle> swatches = new EnumMap<>(ThemeColour.class);
    private final Text letter = new Text();
    private final Group node = new Group();

    /** Creates the shapes. They get their colors once {@link #node} has been added to a scene. */
    public ThemeColours() {
        for (ThemeColour colour : ThemeColour.values()) {
            Rectangle swatch = new Rectangle(1, 1);
            swatch.getStyleClass().add("swatch-" + colour.name().toLowerCase(Locale.ROOT));
            swatches.put(colour, swatch);
            node.getChildren().add(swatch);
        }
        letter.getStyleClass().add("swatch-letter");
        node.getChildren().add(letter);
        node.setVisible(false);
        node.setManaged(false);
    }

    /** Returns the node that must be added to the scene so that the stylesheet applies to the shapes. */
    public Node node() {
        return node;
    }

    /** Returns the text size in pixels. */
    public double em() {
        return letter.getFont().getSize();
    }

    /** Returns the given color as the current theme defines it. */
    public Paint of(ThemeColour colour) {
        Rectangle swatch = swatches.get(colour);
        return swatch == null ? Color.GRAY : swatch.getFill();
    }

    /** Returns the current theme's colors, in the order of {@link ThemeColour}. */
    List<Paint> all() {
        return swatches.values().stream().map(Rectangle::getFill).toList();
    }

    /** Returns all colors in CSS hex notation. */
    public Map<ThemeColour, String> asText() {
        Map<ThemeColour, String> texts = new EnumMap<>(ThemeColour.class);
        for (ThemeColour ink : ThemeColour.values()) {
            texts.put(ink, of(ink) instanceof Color colour ? hex(colour) : "#808080");
        }
        return texts;
    }

    private static String hex(Color colour) {
        return String.format(
                Locale.ROOT,
                "#%02x%02x%02x",
                Math.round(255 * colour.getRed()),
                Math.round(255 * colour.getGreen()),
                Math.round(255 * colour.getBlue()));
    }
}
