package io.ticketing.app.fx;

import javafx.application.ColorScheme;
import javafx.application.Platform;
import javafx.beans.value.ObservableValue;

/** How the system wants programs to look, where it says so. On the JavaFX thread. */
public final class SystemLook {
    private SystemLook() {}

    /** Whether it is dark by now. */
    public static boolean isDark() {
        return Platform.getPreferences().getColorScheme() == ColorScheme.DARK;
    }

    /** Changes when the system goes from light to dark or back. */
    public static ObservableValue<ColorScheme> colours() {
        return Platform.getPreferences().colorSchemeProperty();
    }

    /** Whether it asks for less motion. */
    public static boolean isMotionReduced() {
        return Platform.getPreferences().isReducedMotion();
    }
}
