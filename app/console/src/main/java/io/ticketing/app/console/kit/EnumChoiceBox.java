package io.ticketing.app.console.kit;

import java.util.function.Function;
import javafx.scene.control.ChoiceBox;

/** A drop-down list of enum values, labeled in the current language. */
public final class EnumChoiceBox<E extends Enum<E>> extends ChoiceBox<E> {
    /** Creates a list of the given values, with the first one selected. */
    @SafeVarargs
    @SuppressWarnings("varargs") // The list copies the values.
    public EnumChoiceBox(Function<E, String> words, E... values) {
        getItems().setAll(values);
        setValue(values[0]);
        setConverter(new LabelConverter<>(words));
        // A new converter makes the list fetch its labels again.
        Retranslation.onLanguageChange(this, () -> setConverter(new LabelConverter<>(words)));
    }
}
