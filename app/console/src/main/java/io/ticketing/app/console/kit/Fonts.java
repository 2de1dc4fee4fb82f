package io.ticketing.app.console.kit;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import javafx.scene.text.Font;
import javafx.scene.text.FontWeight;
import javafx.scene.text.Text;

/**
 * The console's two bundled fonts, IBM Plex Sans and IBM Plex Mono. All their digits have the same width, so numbers
 * line up and countdowns do not jitter. Letters that they lack come from the system's fonts. Use this class only on the
 * JavaFX thread.
 */
public final class Fonts {
    /** The default size of text, in pixels. */
    static final double BODY_SIZE = 13;

    private static final String SANS = "IBM Plex Sans";
    private static final List<String> FILES =
            List.of("IBMPlexSans-Regular", "IBMPlexSans-Bold", "IBMPlexMono-Regular", "IBMPlexMono-Bold");
    private static final Text RULER = new Text();

    private static boolean isLoaded;

    private Fonts() {}

    /** Makes the fonts available to style sheets. Call it before the first control is styled. */
    public static void load() {
        if (!isLoaded) {
            isLoaded = true;
            FILES.forEach(Fonts::load);
        }
    }

    /** Loads one font. JavaFX needs a temporary file for that, and uses a system font if it cannot write one. */
    private static void load(String name) {
        try (InputStream in = Fonts.class.getResourceAsStream("/io/ticketing/resources/fonts/" + name + ".woff")) {
            Font.loadFont(Objects.requireNonNull(in, name), BODY_SIZE);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Returns the font for ordinary text, with its size in pixels. */
    public static Font sans(double size, boolean isBold) {
        return Font.font(SANS, isBold ? FontWeight.BOLD : FontWeight.NORMAL, size);
    }

    /** Returns the width of the text in pixels, rounded up. */
    public static double width(String text, Font font) {
        RULER.setFont(font);
        RULER.setText(text);
        return Math.ceil(RULER.getLayoutBounds().getWidth());
    }
}
