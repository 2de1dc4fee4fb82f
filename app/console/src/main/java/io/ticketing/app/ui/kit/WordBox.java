package io.ticketing.app.ui.kit;

import java.util.function.Function;
import javafx.scene.control.ChoiceBox;

/** One of a few, out of a list that opens, in the words of the language spoken. */
public final class WordBox<E extends Enum<E>> extends ChoiceBox<E> {
    /** These, of which the first is chosen. */
    @SafeVarargs
    @SuppressWarnings("varargs") // The list copies the values.
    public WordBox(Function<E, String> words, E... values) {
        getItems().setAll(values);
        setValue(values[0]);
        setConverter(new ListWords<>(words));
        // Its list asks for words again when it gets another converter.
        Retranslation.whenDone(this, () -> setConverter(new ListWords<>(words)));
    }
}
