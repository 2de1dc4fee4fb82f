package io.ticketing.app.console.kit;

import java.util.function.Function;
import java.util.function.Supplier;
import javafx.util.StringConverter;
import org.jspecify.annotations.Nullable;

/** Converts the values of a non-editable list to their labels. It does not parse text. */
public final class LabelConverter<E extends @Nullable Object> extends StringConverter<E> {
    private final Function<E, String> label;
    private final Supplier<String> nullLabel;

    /** Creates a converter that shows an empty label for null. */
    public LabelConverter(Function<E, String> label) {
        this(label, () -> "");
    }

    /** Creates a converter that shows the text from {@code nullLabel} for null. */
    public LabelConverter(Function<E, String> label, Supplier<String> nullLabel) {
        this.label = label;
        this.nullLabel = nullLabel;
    }

    @Override
    public String toString(@Nullable E value) {
        return value == null ? nullLabel.get() : label.apply(value);
    }

    @Override
    public E fromString(String never) {
        throw new UnsupportedOperationException("This converter is for non-editable lists and cannot parse text.");
    }
}
