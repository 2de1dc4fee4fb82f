package io.ticketing.app.cli;

import picocli.CommandLine.Option;

/** How long a command goes on, to be mixed in. */
final class SecondsOption {
    @Option(
            names = "--seconds",
            paramLabel = "SECONDS",
            converter = DurationArgument.Seconds.class,
            description = "End after this long, such as 90 or 5min; 0 goes on (default).")
    private int seconds;

    /** 0 for ever. */
    long seconds() {
        return seconds;
    }
}
