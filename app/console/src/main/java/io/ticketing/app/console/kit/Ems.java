package io.ticketing.app.console.kit;

import java.util.Locale;
import javafx.scene.layout.Region;

/**
 * Sets sizes that scale with the text size, for layouts that cannot compute them. The methods take pixels at the
 * default text size and convert them to ems.
 */
public final class Ems {
    private Ems() {}

    public static void minWidth(Region region, double pixels) {
        style(region, "-fx-min-width", pixels);
    }

    public static void prefWidth(Region region, double pixels) {
        style(region, "-fx-pref-width", pixels);
    }

    public static void maxWidth(Region region, double pixels) {
        if (pixels == Double.MAX_VALUE) {
            region.setMaxWidth(pixels);
        } else {
            style(region, "-fx-max-width", pixels);
        }
    }

    public static void minHeight(Region region, double pixels) {
        style(region, "-fx-min-height", pixels);
    }

    public static void prefHeight(Region region, double pixels) {
        style(region, "-fx-pref-height", pixels);
    }

    private static void style(Region region, String property, double pixels) {
        String rule = String.format(Locale.ROOT, "%s: %.3fem;", property, pixels / Fonts.BODY_SIZE);
        region.setStyle(region.getStyle() == null ? rule : region.getStyle() + rule);
    }
}
