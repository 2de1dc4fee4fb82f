package io.ticketing.app.cli.base.arguments;

import picocli.CommandLine.Option;

/** The {@code --seconds} option, which limits how long a command runs, as a picocli mixin. */
public final class SecondsOption {
    @Option(
            names = "--seconds",
            paramLabel = "SECONDS",
            converter = DurationArgument.Seconds.class,
            description = "Exit after this many seconds, or after a duration such as 5min (default: 0, no limit).")
    private int seconds;

    /** Returns the limit, or 0 for none. */
    public long seconds() {
        return seconds;
    }
}
