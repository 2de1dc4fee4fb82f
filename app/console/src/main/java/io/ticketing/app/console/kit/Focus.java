package io.ticketing.app.console.kit;

import javafx.scene.Node;
import javafx.scene.control.Button;

/** Helps a page to start with the keyboard focus in its main control. Use it only on the JavaFX thread. */
public final class Focus {
    private Focus() {}

    /**
     * Runs {@code focus} whenever the node is added to a window. A button that has the focus and stays on the screen,
     * such as "Next" in the tour, keeps the focus.
     */
    public static void whenShown(Node node, Runnable focus) {
        node.sceneProperty().addListener((_, _, scene) -> {
            if (scene != null && !(scene.getFocusOwner() instanceof Button button && button.getScene() != null)) {
                focus.run();
            }
        });
    }
}
