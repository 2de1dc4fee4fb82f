package io.ticketing.app.operations.analysis.health;

import java.util.OptionalDouble;

/**
 * The value of one {@link NodeFact}, in the user's language.
 *
 * @param note what to do about a warning, or else a detail of the value; may be empty
 * @param share the used part of a limit, from 0 to 1, if both numbers are known
 */
public record FactReading(String text, Level level, String note, OptionalDouble share) {
    /** How much a value needs a look, in rising order. */
    public enum Level {
        NORMAL,
        UNKNOWN,
        WARNING,
        ALARM;

        public boolean needsLook() {
            return this == WARNING || this == ALARM;
        }
    }

    FactReading(String text, Level level, String note) {
        this(text, level, note, OptionalDouble.empty());
    }
}
