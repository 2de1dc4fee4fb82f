package io.ticketing.app.console.fx;

import javafx.application.ColorScheme;
import javafx.application.Platform;
import javafx.beans.value.ObservableValue;

/** Reads the operating system's appearance preferences, where it provides them. Use it only on the JavaFX thread. */
public final class SystemTheme {
    private SystemTheme() {}

    public static boolean isDark() {
        return Platform.getPreferences().getColorScheme() == ColorScheme.DARK;
    }

    /** Returns the color scheme, which changes when the system switches between light and dark. */
    public static ObservableValue<ColorScheme> colours() {
        return Platform.getPreferences().colorSchemeProperty();
    }

    public static boolean isMotionReduced() {
        return Platform.getPreferences().isReducedMotion();
    }
}
