package io.ticketing.app.console.kit;

import java.util.Optional;
import java.util.function.Supplier;
import javafx.css.PseudoClass;
import javafx.scene.control.Control;
import javafx.scene.control.TextField;
import javafx.scene.control.Tooltip;
import org.controlsfx.validation.ValidationMessage;
import org.controlsfx.validation.ValidationResult;
import org.controlsfx.validation.ValidationSupport;
import org.controlsfx.validation.Validator;

/**
 * Validates fields as the user types, and marks invalid fields with a tooltip that gives the reason. Use it only on the
 * JavaFX thread.
 *
 * <p>ControlsFX's own decorations are turned off. They replace the scene's root when the first field becomes invalid,
 * which takes the focus away from the field that the user is typing in.
 */
public final class FieldValidator {
    private static final PseudoClass PROBLEM = PseudoClass.getPseudoClass("problem");

    private final ValidationSupport support = new ValidationSupport();

    public FieldValidator() {
        support.setValidationDecorator(null);
        support.validationResultProperty()
                .addListener((_, _, _) -> support.getRegisteredControls().forEach(this::mark));
    }

    /**
     * Validates the field whenever its text changes. {@code problem} returns the reason, or empty if the field is
     * valid.
     */
    public void check(TextField field, Supplier<Optional<String>> problem) {
        Validator<String> validator = (control, _) -> resultOf(control, problem.get());
        support.registerValidator(field, false, validator);
    }

    private static ValidationResult resultOf(Control control, Optional<String> problem) {
        return ValidationResult.fromErrorIf(control, problem.orElse(""), problem.isPresent());
    }

    private void mark(Control field) {
        Optional<String> reason = support.getHighestMessage(field).map(ValidationMessage::getText);
        field.pseudoClassStateChanged(PROBLEM, reason.isPresent());
        field.setTooltip(reason.map(Tooltip::new).orElse(null));
    }

    /** Validates a field again, for example after a field that it depends on has changed. */
    public void revalidate(TextField field) {
        support.revalidate(field);
    }
}
