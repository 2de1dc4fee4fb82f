package io.ticketing.app.ui.kit;

import java.util.function.Function;
import java.util.function.Supplier;
import javafx.util.StringConverter;
import org.jspecify.annotations.Nullable;

/** Converts the values of a non-editable list to their labels. It does not parse text. */
public final class ListWords<E extends @Nullable Object> extends StringConverter<E> {
    private final Function<E, String> words;
    private final Supplier<String> ofNothing;

    /** Creates a converter that shows an empty label for null. */
    public ListWords(Function<E, String> words) {
        this(words, () -> "");
    }

    /** Creates a converter that shows the text from {@code ofNothing} for null. */
    public ListWords(Function<E, String> words, Supplier<String> ofNothing) {
        this.words = words;
        this.ofNothing = ofNothing;
    }

    @Override
    public String toString(@Nullable E value) {
        return value == null ? ofNothing.get() : words.apply(value);
    }

    @Override
    public E fromString(String never) {
        throw new UnsupportedOperationException("This converter is for non-editable lists and cannot parse text.");
    }
}
