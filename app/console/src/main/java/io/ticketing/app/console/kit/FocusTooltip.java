package io.ticketing.app.console.kit;

import javafx.geometry.Bounds;
import javafx.scene.control.Control;
import javafx.scene.control.Tooltip;
import javafx.util.Duration;

/** A tooltip that also appears while its control has the keyboard's focus. Use it only on the JavaFX thread. */
public final class FocusTooltip {
    private static final double GAP = 4;
    private static final double MAX_WIDTH = 480;

    private FocusTooltip() {}

    /** Makes the control reachable with Tab, and returns its new, empty tooltip. Screen readers get the same text. */
    public static Tooltip install(Control control) {
        Tooltip tooltip = new Tooltip();
        tooltip.setShowDuration(Duration.INDEFINITE);
        tooltip.setWrapText(true);
        tooltip.setMaxWidth(MAX_WIDTH);
        control.setTooltip(tooltip);
        control.setFocusTraversable(true);
        control.accessibleHelpProperty().bind(tooltip.textProperty());
        control.focusVisibleProperty().addListener((_, _, isFocused) -> {
            if (isFocused) {
                showBeside(control, tooltip);
            } else {
                tooltip.hide();
            }
        });
        return tooltip;
    }

    /** Shows the tooltip below a control in the upper half of the window, and above one in the lower half. */
    private static void showBeside(Control control, Tooltip tooltip) {
        Bounds onScreen = control.localToScreen(control.getLayoutBounds());
        if (onScreen == null) {
            return;
        }
        tooltip.show(control, onScreen.getMinX(), onScreen.getMaxY() + GAP);
        if (control.localToScene(0, 0).getY() > control.getScene().getHeight() / 2) {
            tooltip.setY(onScreen.getMinY() - tooltip.getHeight());
        }
    }
}
