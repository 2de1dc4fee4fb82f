package io.ticketing.app.cli;

import picocli.CommandLine;

/** Groups the subcommands of {@code ticketing history}. */
@CommandLine.Command(
        name = "history",
        description = "What clients saw of a lock service, as it was written down.",
        subcommands = HistoryCheckCommand.class)
final class HistoryCommand extends CommandGroup {}
