package io.ticketing.app.export;

import io.ticketing.protocol.Key;
import java.util.List;
import java.util.OptionalLong;

/** A value of a table. */
public sealed interface Cell {
    /** Nothing is known, or nothing applies. */
    Cell NOTHING = new Nothing();

    /** Nothing is known, or nothing applies. */
    record Nothing() implements Cell {}

    /** Words, or a name as it is. */
    record Text(String text) implements Cell {}

    /** Nothing, in a field that the JSON of commands always has: there it is this text. Exports leave it out. */
    record Blank(String inJson) implements Cell {}

    /** A key: exact in a file, escaped for the eye. */
    record OfKey(Key key) implements Cell {}

    /** A duration; whole milliseconds in a file. */
    record Span(long nanos) implements Cell {
        long millis() {
            return nanos / 1_000_000;
        }
    }

    /** Several names. */
    record Texts(List<String> texts) implements Cell {}

    /** A whole number. */
    record Whole(long number) implements Cell {}

    /** A number with a fraction. */
    record Fraction(double number) implements Cell {}

    /** A token, an owner or another number of 64 bits: plain digits, and a text in JSON, whose readers round. */
    record Unsigned(long number) implements Cell {}

    /** Yes or no. */
    record Flag(boolean isSet) implements Cell {}

    /** An instant by a wall clock, in milliseconds since 1970. */
    record Time(long wallMillis) implements Cell {}

    /** Words, or nothing where there are none. */
    static Cell text(String text) {
        return text.isEmpty() ? NOTHING : new Text(text);
    }

    /** Words, or a blank where there are none. */
    static Cell textOrBlank(String text) {
        return text.isEmpty() ? new Blank("") : new Text(text);
    }

    /** A number of 64 bits, or nothing where it is 0. */
    static Cell unsigned(long number) {
        return number == 0 ? NOTHING : new Unsigned(number);
    }

    /** A whole number, if there is one. */
    static Cell whole(OptionalLong number) {
        return number.isPresent() ? new Whole(number.getAsLong()) : NOTHING;
    }

    /** The names of these keys. */
    static Cell keys(List<Key> keys) {
        return new Texts(keys.stream().map(Key::text).toList());
    }
}
