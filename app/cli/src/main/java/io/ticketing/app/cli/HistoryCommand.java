package io.ticketing.app.cli;

import picocli.CommandLine;

/** {@code ticketing history}: leads to its commands. */
@CommandLine.Command(
        name = "history",
        description = "What clients saw of a lock service, as it was written down.",
        subcommands = HistoryCheckCommand.class)
final class HistoryCommand extends CommandGroup {}
