package io.ticketing.app.cli;

import picocli.CommandLine;

/** Groups the subcommands of {@code ticketing scenario}. */
@CommandLine.Command(
        name = "scenario",
        description = "Play stories that show the rows of the specification, and check what comes of them.",
        subcommands = {ScenarioRunCommand.class, ScenarioListCommand.class})
final class ScenarioCommand extends CommandGroup {}
