package io.ticketing.app.console.kit;

import java.util.HashMap;
import java.util.Map;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.control.Control;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.StackPane;
import org.controlsfx.control.decoration.Decoration;
import org.controlsfx.control.decoration.GraphicDecoration;
import org.controlsfx.validation.ValidationMessage;
import org.controlsfx.validation.decoration.ValidationDecoration;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;

/**
 * Marks an invalid field with a border, a sign on its corner, and a tooltip that gives the reason.
 *
 * <p>It applies the sign directly. ControlsFX's {@code Decorator} would replace the scene's root when the first field
 * becomes invalid, which takes the focus away from the field that the user is typing in.
 */
final class ProblemDecoration implements ValidationDecoration {
    private static final PseudoClass PROBLEM = PseudoClass.getPseudoClass("problem");

    private final Map<Control, Decoration> signs = new HashMap<>();

    @Override
    public void applyValidationDecoration(ValidationMessage message) {
        Control field = message.getTarget();
        StackPane icon = new StackPane(Icons.of(MaterialDesignA.ALERT_CIRCLE));
        icon.getStyleClass().add("problem-sign");
        Decoration sign = new GraphicDecoration(icon, Pos.TOP_RIGHT, -4, 2);
        sign.applyDecoration(field);
        signs.put(field, sign);
        field.requestLayout();
        field.pseudoClassStateChanged(PROBLEM, true);
        field.setTooltip(new Tooltip(message.getText()));
    }

    @Override
    public void removeDecorations(Control field) {
        Decoration sign = signs.remove(field);
        if (sign != null) {
            sign.removeDecoration(field);
            field.pseudoClassStateChanged(PROBLEM, false);
            field.setTooltip(null);
        }
    }

    @Override
    public void applyRequiredDecoration(Control field) {
        // A form disables its button while a required field is empty, so such a field needs no mark.
    }
}
