package io.ticketing.app.ui.kit;

import java.util.Locale;
import javafx.scene.layout.Region;

/** Widths that grow with the size of the text, where a layout alone would not know them. */
public final class Ems {
    private static final double PIXELS_IN_EM = 13;

    private Ems() {}

    /** At least so wide, in pixels at the usual size. */
    public static void minWidth(Region region, double pixels) {
        style(region, "-fx-min-width", pixels);
    }

    /** So wide where there is room, in pixels at the usual size. */
    public static void prefWidth(Region region, double pixels) {
        style(region, "-fx-pref-width", pixels);
    }

    /** At most so wide, in pixels at the usual size. */
    public static void maxWidth(Region region, double pixels) {
        if (pixels == Double.MAX_VALUE) {
            region.setMaxWidth(pixels);
        } else {
            style(region, "-fx-max-width", pixels);
        }
    }

    /** So high where there is room, in pixels at the usual size. */
    public static void prefHeight(Region region, double pixels) {
        style(region, "-fx-pref-height", pixels);
    }

    private static void style(Region region, String property, double pixels) {
        String rule = String.format(Locale.ROOT, "%s: %.3fem;", property, pixels / PIXELS_IN_EM);
        region.setStyle(region.getStyle() == null ? rule : region.getStyle() + rule);
    }
}
