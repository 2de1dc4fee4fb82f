package io.ticketing.app.ui.kit;

import io.ticketing.app.drawing.Ink;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.paint.Color;
import javafx.scene.paint.Paint;
import javafx.scene.shape.Rectangle;
import javafx.scene.text.Text;

/** The theme's colours for drawings, which styles do not reach: each is the fill of a shape that nobody sees. */
public final class ThemeColours {
    private final Map<Ink, Rectangle> swatches = new EnumMap<>(Ink.class);
    private final Text letter = new Text();
    private final Group node = new Group();

    /** To be put into a scene. */
    public ThemeColours() {
        for (Ink ink : Ink.values()) {
            Rectangle swatch = new Rectangle(1, 1);
            swatch.getStyleClass().add("swatch-" + ink.name().toLowerCase(Locale.ROOT));
            swatches.put(ink, swatch);
            node.getChildren().add(swatch);
        }
        letter.getStyleClass().add("swatch-letter");
        node.getChildren().add(letter);
        node.setVisible(false);
        node.setManaged(false);
    }

    /** To be put into the scene, so that styles reach it. */
    public Node node() {
        return node;
    }

    /** The size of a text, in pixels. */
    public double em() {
        return letter.getFont().getSize();
    }

    /** The colour of this ink now. */
    public Paint of(Ink ink) {
        Rectangle swatch = swatches.get(ink);
        return swatch == null ? Color.GRAY : swatch.getFill();
    }

    /** Every colour, as the web writes it. */
    public Map<Ink, String> asText() {
        Map<Ink, String> texts = new EnumMap<>(Ink.class);
        for (Ink ink : Ink.values()) {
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
