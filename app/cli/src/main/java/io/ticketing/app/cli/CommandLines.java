package io.ticketing.app.cli;

import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.arguments.PathArgument;
import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.operations.analysis.alarms.Threshold;
import io.ticketing.app.operations.analysis.alarms.ThresholdParser;
import io.ticketing.protocol.WireVersion;
import java.io.PrintWriter;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.TypeConversionException;

/** Parses and runs a command line. It maps every outcome to an exit code and prints usage errors as a single line. */
public final class CommandLines {
    private CommandLines() {}

    /** Runs the command that the arguments name, and returns its exit code. */
    public static int run(PrintWriter out, PrintWriter err, String... arguments) {
        return describe(commandsNeededFor(List.of(arguments)))
                // "@name" is a key or an argument of the user's command, not a file with more arguments.
                .setExpandAtFiles(false)
                .setColorScheme(CommandHelp.colours())
                .setOut(out)
                .setErr(err)
                .setParameterExceptionHandler((problem, _) -> usage(problem))
                .setExecutionExceptionHandler((bug, line, _) -> bug(bug, line))
                .execute(arguments);
    }

    /** Returns the model of all commands and options, for example to generate the man page. */
    public static CommandLine describe() {
        return describe(TicketingCommand.COMMANDS);
    }

    /**
     * Builds the command line from a list whose elements are command classes or {@link #summary summaries} (only a name
     * and a description).
     */
    private static CommandLine describe(List<?> commands) {
        CommandLine program = new CommandLine(new TicketingCommand());
        // Picocli applies a command's model transformer only if the command has its own CommandLine.
        commands.forEach(command -> program.addSubcommand(new CommandLine(command)));
        program.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandHelp::commandsByTask);
        return CommandHelp.addTo(program)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .registerConverter(Path.class, new PathArgument())
                .registerConverter(Fault.class, text -> byLabel("fault", text, Fault.values(), Fault::label))
                .registerConverter(
                        WireVersion.class, text -> byLabel("wire", text, WireVersion.values(), WireVersion::label))
                .registerConverter(Threshold.class, text -> switch (ThresholdParser.read(text)) {
                    case ThresholdParser.Reading.Valid(Threshold threshold) -> threshold;
                    case ThresholdParser.Reading.Unreadable bad -> throw new TypeConversionException(bad.sentence());
                });
    }

    /**
     * Returns the commands that are needed to parse these arguments. Building the options of all commands takes longer
     * than running one, so usually only the called command is returned. If all commands may have to be listed, those
     * that no argument names are returned with only their name and description.
     */
    private static List<?> commandsNeededFor(List<String> arguments) {
        for (Class<?> command : TicketingCommand.COMMANDS) {
            if (arguments.indexOf(annotationOf(command).name()) == 0
                    && !annotationOf(command).helpCommand()) {
                return List.of(command);
            }
        }
        return TicketingCommand.COMMANDS.stream()
                .map(command ->
                        arguments.contains(annotationOf(command).name()) ? command : summary(annotationOf(command)))
                .toList();
    }

    private static CommandLine.Command annotationOf(Class<?> command) {
        return command.getAnnotation(CommandLine.Command.class);
    }

    /** Returns only the name and description of a command, which is enough for the list in the help. */
    private static CommandSpec summary(CommandLine.Command about) {
        CommandSpec summary = CommandSpec.create().name(about.name());
        summary.usageMessage().header(about.header()).description(about.description());
        return summary;
    }

    private static <T> T byLabel(String what, String text, T[] values, Function<T, String> label) {
        List<String> labels = Stream.of(values).map(label).toList();
        if (!labels.contains(text)) {
            String all = labels.size() == 2 ? String.join(" or ", labels) : "one of " + String.join(", ", labels);
            throw new TypeConversionException("There is no " + what + " " + text + ". Use " + all + ".");
        }
        return values[labels.indexOf(text)];
    }

    private static int usage(CommandLine.ParameterException problem) {
        CommandLine line = problem.getCommandLine();
        line.getErr()
                .println("ticketing: " + oneLine(String.valueOf(problem.getMessage())) + " See "
                        + line.getCommandSpec().qualifiedName() + " --help.");
        return ExitCode.USAGE.number();
    }

    private static int bug(Exception bug, CommandLine line) {
        if (bug instanceof CommandLine.ParameterException problem) {
            return usage(problem);
        }
        if (bug instanceof InvalidPathException typed) {
            return usage(new CommandLine.ParameterException(line, PathArgument.sentence(typed)));
        }
        line.getErr().println("ticketing: this is a bug, please report it: " + bug);
        bug.printStackTrace(line.getErr());
        return ExitCode.BUG.number();
    }

    private static String oneLine(String message) {
        String line = String.join(" ", message.lines().map(String::strip).toList());
        return line.endsWith(".") ? line : line + ".";
    }
}
