package io.ticketing.app.console.kit;

import java.util.Optional;
import java.util.function.Supplier;
import javafx.scene.control.Control;
import javafx.scene.control.TextField;
import org.controlsfx.validation.ValidationResult;
import org.controlsfx.validation.ValidationSupport;
import org.controlsfx.validation.Validator;

/** Validates fields as the user types, and decorates the invalid ones. Use it only on the JavaFX thread. */
public final class FieldValidator {

    private final ValidationSupport support = new ValidationSupport();

    public FieldValidator() {
        support.setValidationDecorator(new ProblemDecoration());
        support.initInitialDecoration();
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

    /** Validates a field again, for example after a field that it depends on has changed. */
    public void revalidate(TextField field) {
        support.revalidate(field);
    }
}
