package io.ticketing.app.cli.base.arguments;

import io.ticketing.protocol.DurationText;
import java.time.temporal.ChronoUnit;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a duration into a whole number of seconds or milliseconds. The command checks the range. */
public abstract class DurationArgument implements ITypeConverter<Integer> {
    private final ChronoUnit unit;

    private DurationArgument(ChronoUnit unit) {
        this.unit = unit;
    }

    @Override
    public Integer convert(String text) {
        try {
            // Clamp instead of failing, because scripts write 99999999999 to mean "forever".
            return Math.clamp(DurationText.whole(text, unit), Integer.MIN_VALUE, Integer.MAX_VALUE);
        } catch (IllegalArgumentException bad) {
            throw new TypeConversionException(bad.getMessage());
        }
    }

    public static final class Seconds extends DurationArgument {
        Seconds() {
            super(ChronoUnit.SECONDS);
        }
    }

    public static final class Millis extends DurationArgument {
        Millis() {
            super(ChronoUnit.MILLIS);
        }
    }
}
