package io.ticketing.app.ui.shell;

import io.ticketing.app.ui.kit.Dialogs;
import io.ticketing.app.ui.kit.Panes;
import java.util.Optional;
import javafx.animation.PauseTransition;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.stage.Popup;
import javafx.stage.Window;
import javafx.util.Duration;
import org.controlsfx.control.action.Action;

/**
 * A notice that appears and disappears without animation, for users who prefer reduced motion. A new notice replaces
 * the previous one.
 */
final class UnanimatedNotice {
    private static final double WIDTH = 420;
    private static final double FROM_EDGE = 24;

    private final Popup popup = new Popup();
    private final PauseTransition hideTimer = new PauseTransition();

    UnanimatedNotice() {
        hideTimer.setOnFinished(_ -> popup.hide());
    }

    /** Shows the notice at the bottom left of the window for the given duration. */
    void show(Window over, String text, Optional<Action> action, Duration howLong) {
        Region box = box(text, action);
        box.getStylesheets().setAll(over.getScene().getStylesheets());
        popup.getContent().setAll(box);
        popup.show(over, over.getX() + FROM_EDGE, over.getY() + over.getHeight() - 3 * FROM_EDGE);
        // The pop-up's height is known only once it is shown.
        popup.setY(over.getY() + over.getHeight() - 2 * FROM_EDGE - popup.getHeight());
        hideTimer.setDuration(howLong);
        hideTimer.playFromStart();
    }

    private static Region box(String text, Optional<Action> action) {
        Label label = new Label(text);
        Dialogs.wrap(label, WIDTH);
        HBox box = Panes.row(10, label);
        box.getStyleClass().addAll("root", "still-notice");
        action.ifPresent(offered -> {
            Button button = new Button(offered.getText());
            button.setOnAction(offered);
            box.getChildren().add(button);
        });
        return box;
    }
}
