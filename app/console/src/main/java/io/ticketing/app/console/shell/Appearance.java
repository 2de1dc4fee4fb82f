package io.ticketing.app.console.shell;

import io.ticketing.app.console.fx.SystemTheme;
import io.ticketing.app.console.kit.Dialogs;
import io.ticketing.app.console.kit.Theming;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.Settings.DisplaySettings;
import io.ticketing.app.operations.settings.Settings.Theme;
import io.ticketing.app.operations.settings.SettingsStore;
import java.util.List;
import javafx.beans.InvalidationListener;
import javafx.beans.WeakInvalidationListener;
import javafx.collections.ObservableList;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.DialogPane;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the window's theme and size in sync with the settings, or with the operating system where the settings defer to
 * it. Use this class only on the JavaFX thread.
 */
final class Appearance {
    private final SettingsStore settings;
    private final InvalidationListener systemChanged = _ -> refresh();
    private @Nullable Scene scene;

    Appearance(SettingsStore settings) {
        this.settings = settings;
        SystemTheme.colours().addListener(new WeakInvalidationListener(systemChanged));
    }

    /** Styles the given scene and keeps it up to date. */
    void attachTo(Scene next) {
        scene = next;
        refresh();
    }

    /** Applies the current settings to all console windows. */
    void refresh() {
        applySettings();
        for (Window window : List.copyOf(Window.getWindows())) {
            Scene other = window.getScene();
            if (other != null && !other.equals(scene) && other.getRoot() instanceof ConsoleWindow console) {
                console.applyAppearance();
            }
        }
    }

    /** Applies the current settings to this window only. */
    void applySettings() {
        Scene dressed = scene;
        if (dressed == null) {
            return;
        }
        Settings now = settings.current();
        Theming.apply(dressed, now.theme(), now.comfort().percent());
        List.copyOf(Window.getWindows()).forEach(window -> restyleDialog(window, dressed.getStylesheets()));
    }

    /** Updates a dialog's stylesheets, which are a copy of its owner's from when it opened. */
    private static void restyleDialog(Window window, ObservableList<String> rules) {
        Parent root = window.getScene() == null ? null : window.getScene().getRoot();
        if (root instanceof DialogPane pane) {
            pane.getStylesheets().setAll(rules);
            Dialogs.fit(pane);
        }
    }

    void choose(Theme theme) {
        settings.change(now -> now.withTheme(theme));
        refresh();
    }

    /** Switches between the light and the dark theme, even if the system chose the current one. */
    void switchTheme() {
        choose(Theming.isDark(settings.current().theme()) ? Theme.LIGHT : Theme.DARK);
    }

    /** Makes everything one step larger (1) or smaller (-1). */
    void step(int direction) {
        int at = DisplaySettings.PERCENTS.indexOf(settings.current().comfort().percent());
        resize(DisplaySettings.PERCENTS.get(Math.clamp((long) at + direction, 0, DisplaySettings.PERCENTS.size() - 1)));
    }

    void resize(int percentWanted) {
        settings.change(now -> now.withComfort(now.comfort().with(percentWanted)));
        refresh();
    }

    /** Returns whether animations are turned off. */
    boolean isMotionReduced() {
        return switch (settings.current().comfort().motion()) {
            case FULL -> false;
            case REDUCED -> true;
            case SYSTEM -> SystemTheme.isMotionReduced();
        };
    }
}
