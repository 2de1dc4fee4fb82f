package io.ticketing.app.console.kit;

import io.ticketing.app.console.fx.FxBridge;
import io.ticketing.app.console.kit.keyboard.KeyNames;
import io.ticketing.app.console.kit.keyboard.Shortcut;
import javafx.animation.PauseTransition;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Control;
import javafx.scene.control.MenuButton;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Keeps typing from pressing a button that changes a lock, disturbs a server or deletes something. The focus can reach any button unseen,
 * by a click or by Tab. So such a button takes a click or {@link Shortcut#CONFIRM}, and answers Space and Enter with a
 * hint that says so. It never inherits the focus from a control that has gone, or from a dialog or a form. Use this class only on the JavaFX thread.
 */
public final class TypingGuard {
    private static final Duration HINT_TIME = Duration.seconds(4);
    private static final double GAP = 4;

    private final ButtonBase button;

    private boolean isArmed;
    private @Nullable Tooltip hint;

    private TypingGuard(ButtonBase button, Node focused) {
        this.button = button;

        focused.addEventFilter(KeyEvent.KEY_PRESSED, this::pressed);
        focused.addEventFilter(KeyEvent.KEY_RELEASED, this::released);
        focused.focusedProperty().subscribe((_, _) -> reset());
        button.sceneProperty().subscribe((_, _) -> reset());
    }

    /** Guards the button, and returns it. */
    public static <B extends ButtonBase> B protect(B button) {
        Retranslation.bind(button.accessibleRoleDescriptionProperty(), KeyNames::confirmRole);
        button.getProperties().put(TypingGuard.class, new TypingGuard(button, button));
        // When the focused control goes, JavaFX clears the focus and then gives it to the next control.
        var _ = button.sceneProperty().flatMap(Scene::focusOwnerProperty).subscribe((before, focused) -> {
            if (before == null && button.equals(focused)) {
                leave(button.getScene());
            }
        });
        // A menu closes when its button loses the focus.
        if (!(button instanceof MenuButton)) {
            // Leaving hides the hint, and no window may close while the list of windows reports a change.
            Overlays.follow(button, () -> FxBridge.later(() -> leaveIfFocused(button)));
        }
        return button;
    }

    /** Lets {@link Shortcut#CONFIRM} in the field press the guarded button of its form. Enter shows the hint. */
    public static void submitFrom(Control field, ButtonBase button) {
        var _ = new TypingGuard(button, field);
    }

    /**
     * Takes the focus away from a guarded button. Call it before something covers the scene, because one
     * {@link Shortcut#CONFIRM} too many would come back to that button.
     */
    public static void leave(Scene scene) {
        Node focused = scene.getFocusOwner();
        if (focused != null && focused.getProperties().containsKey(TypingGuard.class)) {
            focused.getParent().requestFocus();
        }
    }

    private static void leaveIfFocused(Node button) {
        Scene scene = button.getScene();
        if (scene != null && button.equals(scene.getFocusOwner())) {
            leave(scene);
        }
    }

    /** Keeps a space that was meant for a field from pressing a harmless button, such as Cancel. Enter still works. */
    public static void ignoreSpace(ButtonBase button) {
        button.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.SPACE) {
                event.consume();
            }
        });
    }

    private void pressed(KeyEvent event) {
        // The same keys may just have sent the form that has brought this button up.
        isArmed = Shortcut.CONFIRM.matches(event) && ClickGuard.takesClicks(button);
        boolean wouldPress = event.getCode() == KeyCode.ENTER
                || (event.getCode() == KeyCode.SPACE && button.equals(event.getSource()));
        if (isArmed) {
            event.consume();
        } else if (wouldPress) {
            event.consume();
            showHint();
        }
    }

    /** Acts only now, because a held key repeats, and would also confirm the dialog that the button opens. */
    private void released(KeyEvent event) {
        if (isArmed && event.getCode() == KeyCode.ENTER) {
            reset();
            if (button instanceof MenuButton menu) {
                menu.show();
            } else {
                button.fire();
            }
        }
    }

    private void showHint() {
        Bounds place = button.localToScreen(button.getLayoutBounds());
        if (place == null || !button.isVisible() || (hint != null && hint.isShowing())) {
            return;
        }
        Tooltip shown = new Tooltip(KeyNames.confirmHint());
        shown.setId("typing-hint");
        // Escape belongs to the dialog or the form.
        shown.setHideOnEscape(false);
        shown.show(button, place.getMinX(), place.getMaxY() + GAP);
        // At the lower edge of the screen, the hint has been pushed over the button.
        if (shown.getAnchorY() < place.getMaxY()) {
            shown.setAnchorY(place.getMinY() - GAP - shown.getHeight());
        }
        PauseTransition reading = new PauseTransition(HINT_TIME);
        reading.setOnFinished(_ -> shown.hide());
        reading.play();
        hint = shown;
    }

    private void reset() {
        isArmed = false;
        if (hint != null) {
            hint.hide();
            hint = null;
        }
    }
}
