package io.ticketing.app.cli.base;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The base class of commands and of picocli mixins, with methods to report usage errors and warnings. */
public abstract class CommandPart {
    @Spec
    public CommandSpec spec = CommandSpec.create();

    /** Returns whether this option was given on the command line. */
    public final boolean isGiven(String option) {
        return spec.commandLine().getParseResult().hasMatchedOption(option);
    }

    /** Returns a usage error with this message, for the caller to throw. */
    public final ParameterException usageError(String sentence) {
        return new ParameterException(spec.commandLine(), sentence);
    }

    public final void warn(String sentence) {
        spec.commandLine().getErr().println("ticketing: warning: " + sentence);
        spec.commandLine().getErr().flush();
    }
}
