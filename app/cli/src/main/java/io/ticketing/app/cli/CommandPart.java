package io.ticketing.app.cli;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command, or options that are mixed into one: how it refuses what was typed, and warns of it. */
abstract class CommandPart {
    @Spec
    CommandSpec spec = CommandSpec.create();

    /** Whether this option stands on the command line. */
    final boolean isGiven(String option) {
        return spec.commandLine().getParseResult().hasMatchedOption(option);
    }

    /** What was asked for cannot be; the sentence says why. */
    final ParameterException wrong(String sentence) {
        return new ParameterException(spec.commandLine(), sentence);
    }

    final void warn(String sentence) {
        spec.commandLine().getErr().println("ticketing: warning: " + sentence);
        spec.commandLine().getErr().flush();
    }
}
