package io.ticketing.app.cli.learn;

import io.ticketing.app.cli.base.CommandGroup;
import picocli.CommandLine;

/** Groups the subcommands of {@code ticketing scenario}. */
@CommandLine.Command(
        name = "scenario",
        description = "Run scenarios: scripted requests that demonstrate and check the rules of the lock service.",
        subcommands = {ScenarioRunCommand.class, ScenarioListCommand.class, ScenarioPageCommand.class})
public final class ScenarioCommand extends CommandGroup {}
