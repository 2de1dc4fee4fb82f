package io.ticketing.app.ui.kit;

import java.util.function.Function;
import java.util.function.Supplier;
import javafx.util.StringConverter;
import org.jspecify.annotations.Nullable;

/** What a list says of the values that one chooses from; none is typed. */
public final class ListWords<E extends @Nullable Object> extends StringConverter<E> {
    private final Function<E, String> words;
    private final Supplier<String> ofNothing;

    /** With these words, and none while nothing is chosen. */
    public ListWords(Function<E, String> words) {
        this(words, () -> "");
    }

    /** With these words, and others for null. */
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
        throw new UnsupportedOperationException("Values are chosen, not typed.");
    }
}
