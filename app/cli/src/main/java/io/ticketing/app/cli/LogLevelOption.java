package io.ticketing.app.cli;

import ch.qos.logback.classic.Level;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** How much goes into the log. */
final class LogLevelOption {
    @Option(
            names = "--log-level",
            paramLabel = "LEVEL",
            defaultValue = "${env:TICKETING_LOG_LEVEL:-info}",
            converter = Argument.class,
            description =
                    "How much goes into the log: error, warn, info or debug (default: $TICKETING_LOG_LEVEL, or info).")
    private Level level = Level.INFO;

    Level level() {
        return level;
    }

    /** One of the four words, in any case. */
    static final class Argument implements ITypeConverter<Level> {
        private static final List<Level> LEVELS = List.of(Level.ERROR, Level.WARN, Level.INFO, Level.DEBUG);

        @Override
        public Level convert(String value) {
            return LEVELS.stream()
                    .filter(level -> level.toString().equals(value.strip().toUpperCase(Locale.ROOT)))
                    .findFirst()
                    .orElseThrow(() -> new TypeConversionException(
                            "a log level is error, warn, info or debug, not \"" + value + "\""));
        }
    }
}
