package io.ticketing.app.console;

import io.ticketing.app.console.fx.Ticker;
import io.ticketing.app.console.shell.ConsoleWindow;
import io.ticketing.app.console.shell.WindowBounds;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import javafx.scene.Scene;
import javafx.scene.image.Image;
import javafx.stage.PopupWindow;
import javafx.stage.Stage;
import javafx.stage.Window;
import javafx.stage.WindowEvent;

/** Sets up and closes the stage of a console window. Use it only on the JavaFX thread. */
final class ConsoleStage {
    private static final List<Integer> ICON_SIZES = List.of(16, 32, 48, 64, 128, 256);

    private ConsoleStage() {}

    /**
     * Puts the window on a stage that is not shown yet.
     *
     * @param ticker refreshes the window until the stage is closed
     */
    static void setUp(Stage stage, String title, ConsoleWindow window, Ticker ticker) {
        Scene scene = new Scene(window, 1280, 800);
        window.refreshWith(ticker);
        stage.setScene(scene);
        stage.setTitle(title);
        ICON_SIZES.forEach(size -> addIcon(stage, size));
        stage.addEventHandler(WindowEvent.WINDOW_SHOWN, _ -> WindowBounds.fitToScreen(stage));
        stage.setOnHiding(_ -> {
            ticker.stop();
            window.closeDialogs();
            hidePopups();
        });
    }

    /**
     * Replaces the scene and keeps the window's size. A stage that only the user or the window manager has resized would
     * otherwise take the size that the scene was created with.
     */
    static void replaceScene(Stage stage, Scene scene) {
        stage.setWidth(stage.getWidth());
        stage.setHeight(stage.getHeight());
        stage.setScene(scene);
    }

    private static void addIcon(Stage stage, int size) {
        try (InputStream in =
                ConsoleStage.class.getResourceAsStream("/io/ticketing/resources/icons/ticketing-" + size + ".png")) {
            if (in != null) {
                stage.getIcons().add(new Image(in));
            }
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Closes all other console windows. Call it when only those that play recordings are left. */
    static void closeOthers(Stage stage) {
        List.copyOf(Window.getWindows()).stream()
                .filter(window -> !window.equals(stage)
                        && window.getScene() != null
                        && window.getScene().getRoot() instanceof ConsoleWindow)
                .forEach(Window::hide);
    }

    /** Hides all pop-ups, because JavaFX crashes on Linux if the program exits while one is showing. */
    private static void hidePopups() {
        List.copyOf(Window.getWindows()).stream()
                .filter(PopupWindow.class::isInstance)
                .forEach(Window::hide);
    }
}
