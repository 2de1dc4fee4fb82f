package io.ticketing.app.cli.drills;

import io.ticketing.app.cli.base.CommandGroup;
import picocli.CommandLine;

/** Groups the subcommands of {@code ticketing history}. */
@CommandLine.Command(
        name = "history",
        description = "Work with client histories: files of the requests and replies that clients saw.",
        subcommands = HistoryCheckCommand.class)
public final class HistoryCommand extends CommandGroup {}
