package io.ticketing.app.console.testing;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javafx.application.Platform;
import javafx.event.EventHandler;
import javafx.event.EventType;
import javafx.scene.input.InputEvent;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.robot.Robot;
import javafx.stage.Window;

/**
 * Tracks a click or a keystroke on its way through the window system. After the pointer has moved, input can arrive
 * later than the next pulse, so waiting for a pulse is not enough.
 */
final class InputDelivery {
    /** Input for a window that a modal dialog blocks never arrives. */
    private static final long MAX_WAIT_SECONDS = 5;

    private static final Set<EventType<?>> PRESS_OR_RELEASE =
            Set.of(MouseEvent.MOUSE_PRESSED, MouseEvent.MOUSE_RELEASED, KeyEvent.KEY_PRESSED, KeyEvent.KEY_RELEASED);

    private final List<Window> windows = List.copyOf(Window.getWindows());
    private final CompletableFuture<Boolean> arrived = new CompletableFuture<>();
    private final EventHandler<InputEvent> filter = event -> {
        if (PRESS_OR_RELEASE.contains(event.getEventType())) {
            arrived.complete(true);
        }
    };

    private InputDelivery() {}

    /** Sends the input. Call it on the JavaFX thread. */
    static InputDelivery send(Consumer<Robot> input) {
        InputDelivery delivery = new InputDelivery();
        delivery.windows.forEach(window -> window.addEventFilter(InputEvent.ANY, delivery.filter));
        input.accept(new Robot());
        return delivery;
    }

    /** Waits until a window has received the input. Do not call it on the JavaFX thread. */
    void await() {
        if (!arrived.completeOnTimeout(false, MAX_WAIT_SECONDS, TimeUnit.SECONDS)
                .join()) {
            System.err.println("No window has received the robot's input.");
        }
        Platform.runLater(() -> windows.forEach(window -> window.removeEventFilter(InputEvent.ANY, filter)));
    }
}
