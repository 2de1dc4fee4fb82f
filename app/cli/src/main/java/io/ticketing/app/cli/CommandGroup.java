package io.ticketing.app.cli;

import picocli.CommandLine;
import picocli.CommandLine.Spec;

/** A command that only leads to others. */
abstract class CommandGroup implements Runnable {
    @Spec
    private CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

    @Override
    public final void run() {
        throw new CommandLine.ParameterException(spec.commandLine(), "Name a command; --help lists them.");
    }
}
