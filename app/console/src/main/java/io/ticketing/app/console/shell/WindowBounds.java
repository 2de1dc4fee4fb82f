package io.ticketing.app.console.shell;

import io.ticketing.app.operations.settings.Layout;
import javafx.stage.Screen;
import javafx.stage.Stage;

/** Saves and restores a window's position and size. Use it only on the JavaFX thread. */
public final class WindowBounds {
    private WindowBounds() {}

    /**
     * Restores the saved bounds, adjusted so that the window is visible. Without saved bounds, the window stays where
     * the system puts it.
     */
    static void restore(Stage stage, Layout layout) {
        if (layout.window() != null) {
            put(
                    stage,
                    WindowPlacement.on(
                            Screen.getScreens().stream()
                                    .map(Screen::getVisualBounds)
                                    .toList(),
                            layout.window()));
        }
    }

    /**
     * Moves a visible window so that its title bar can be reached. Windows centers a window that is taller than a
     * laptop's screen, which puts the title bar above the top edge.
     */
    public static void bringIntoReach(Stage stage) {
        if (!stage.isMaximized()) {
            restore(stage, save(stage, Layout.DEFAULT));
        }
    }

    private static void put(Stage stage, Layout.Window place) {
        if (!place.equals(of(stage))) {
            stage.setMaximized(place.maximized());
            stage.setX(place.x());
            stage.setY(place.y());
            stage.setWidth(place.width());
            stage.setHeight(place.height());
        }
    }

    static Layout save(Stage stage, Layout layout) {
        return Double.isNaN(stage.getX()) ? layout : layout.with(of(stage));
    }

    private static Layout.Window of(Stage stage) {
        return new Layout.Window(stage.getX(), stage.getY(), stage.getWidth(), stage.getHeight(), stage.isMaximized());
    }
}
