package io.ticketing.app.cli;

import picocli.CommandLine;

/** Groups the subcommands of {@code ticketing history}. */
@CommandLine.Command(
        name = "history",
        description = "Work with client histories: files of the requests and replies that clients saw.",
        subcommands = HistoryCheckCommand.class)
final class HistoryCommand extends CommandGroup {}
