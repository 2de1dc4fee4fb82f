package io.ticketing.app.export;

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

    /** A number of 64 bits, or nothing where it is 0. */
    static Cell unsigned(long number) {
        return number == 0 ? NOTHING : new Unsigned(number);
    }

    /** A whole number, if there is one. */
    static Cell whole(OptionalLong number) {
        return number.isPresent() ? new Whole(number.getAsLong()) : NOTHING;
    }
}
