package io.ticketing.app.cli;

import picocli.CommandLine.Option;

/** The {@code --seconds} option, which limits how long a command runs, as a picocli mixin. */
final class SecondsOption {
    @Option(
            names = "--seconds",
            paramLabel = "SECONDS",
            converter = DurationArgument.Seconds.class,
            description = "End after this long, such as 90 or 5min; 0 goes on (default).")
    private int seconds;

    /** Returns the limit, or 0 for none. */
    long seconds() {
        return seconds;
    }
}
