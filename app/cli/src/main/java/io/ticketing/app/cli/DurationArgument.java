package io.ticketing.app.cli;

import io.ticketing.protocol.DurationText;
import java.time.temporal.ChronoUnit;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads a duration for an option that counts in whole units. The command checks the range. */
abstract class DurationArgument implements ITypeConverter<Integer> {
    private final ChronoUnit unit;

    private DurationArgument(ChronoUnit unit) {
        this.unit = unit;
    }

    @Override
    public Integer convert(String text) {
        try {
            // A row of nines is how scripts say "for ever".
            return Math.clamp(DurationText.whole(text, unit), Integer.MIN_VALUE, Integer.MAX_VALUE);
        } catch (IllegalArgumentException bad) {
            throw new TypeConversionException(bad.getMessage());
        }
    }

    /** In seconds. */
    static final class Seconds extends DurationArgument {
        Seconds() {
            super(ChronoUnit.SECONDS);
        }
    }

    /** In milliseconds. */
    static final class Millis extends DurationArgument {
        Millis() {
            super(ChronoUnit.MILLIS);
        }
    }
}
