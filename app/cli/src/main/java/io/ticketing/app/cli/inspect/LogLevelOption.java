package io.ticketing.app.cli.inspect;

import ch.qos.logback.classic.Level;
import io.ticketing.app.cli.base.SettingOptions;
import io.ticketing.server.config.ServerSettings;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/** The {@code --log-level} option, as a picocli mixin. */
final class LogLevelOption {
    @Option(
            names = "--log-level",
            paramLabel = "LEVEL",
            defaultValue = "${env:TICKETING_LOG_LEVEL:-info}",
            converter = Argument.class,
            description = "The log level: error, warn, info or debug (default: $TICKETING_LOG_LEVEL, or info).")
    private Level level = Level.INFO;

    Level level() {
        return level;
    }

    /** Parses error, warn, info or debug, ignoring case. */
    static final class Argument implements ITypeConverter<Level> {

        @Override
        public Level convert(String value) {
            return Level.toLevel(SettingOptions.read(ServerSettings.LOG_LEVEL, value));
        }
    }
}
