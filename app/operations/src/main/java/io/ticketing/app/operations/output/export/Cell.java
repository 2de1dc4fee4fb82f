package io.ticketing.app.operations.output.export;

import io.ticketing.protocol.Key;
import java.util.List;
import java.util.OptionalLong;

/** The value of one cell in a table. */
public sealed interface Cell {
    /** The empty cell. */
    Cell NOTHING = new Nothing();

    /** An empty cell: the value is unknown or does not apply. */
    record Nothing() implements Cell {}

    /** A text or a name, written unchanged. */
    record Text(String text) implements Cell {}

    /**
     * An empty cell in a field that the {@code --json} output of commands always includes. That output contains
     * {@code inJson} as the field's value, whereas exported files omit the value.
     */
    record Blank(String inJson) implements Cell {}

    /** A key. It is written exactly in files and escaped for display. */
    record OfKey(Key key) implements Cell {}

    /** A duration. Files contain it in whole milliseconds. */
    record Span(long nanos) implements Cell {
        long millis() {
            return nanos / 1_000_000;
        }
    }

    /** A list of names. */
    record Texts(List<String> texts) implements Cell {}

    /** An integer. */
    record Whole(long number) implements Cell {}

    /** A decimal number. */
    record Fraction(double number) implements Cell {}

    /**
     * An unsigned 64-bit number, such as a fencing token or a lock owner's id. JSON contains it as a string of digits,
     * because JSON parsers round large numbers.
     */
    record Unsigned(long number) implements Cell {}

    /** A boolean. */
    record Flag(boolean isSet) implements Cell {}

    /** A wall-clock time in milliseconds since 1970. */
    record Time(long wallMillis) implements Cell {}

    /** Returns a text cell, or {@link #NOTHING} if the text is empty. */
    static Cell text(String text) {
        return text.isEmpty() ? NOTHING : new Text(text);
    }

    /**
     * Returns a text cell. For an empty text it returns a {@link Blank}, which exported files omit but the JSON output
     * of commands includes.
     */
    static Cell textOrBlank(String text) {
        return text.isEmpty() ? new Blank("") : new Text(text);
    }

    /** Returns an unsigned cell, or {@link #NOTHING} if the number is 0. */
    static Cell unsigned(long number) {
        return number == 0 ? NOTHING : new Unsigned(number);
    }

    /** Returns an integer cell, or {@link #NOTHING} if the number is absent. */
    static Cell whole(OptionalLong number) {
        return number.isPresent() ? new Whole(number.getAsLong()) : NOTHING;
    }

    /** Returns a cell that lists these keys. */
    static Cell keys(List<Key> keys) {
        return new Texts(keys.stream().map(Key::text).toList());
    }
}
