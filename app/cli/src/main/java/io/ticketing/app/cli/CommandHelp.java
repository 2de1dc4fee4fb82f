package io.ticketing.app.cli;

import io.ticketing.app.cli.base.terminal.StandardStreams;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Sets up the parts of the help that all commands share. */
final class CommandHelp {
    private CommandHelp() {}

    /**
     * Adds {@code --help} and a heading for the examples to this command and all its subcommands, and returns the
     * command.
     */
    static CommandLine addTo(CommandLine command) {
        if (command.getCommandSpec().findOption("--help") == null) {
            command.getCommandSpec()
                    .addOption(OptionSpec.builder("-h", "--help")
                            .usageHelp(true)
                            .description("Show this help.")
                            .build());
        }
        UsageMessageSpec usage = command.getCommandSpec().usageMessage();
        if (usage.footerHeading().isEmpty() && usage.footer().length > 0) {
            usage.footerHeading(usage.footer().length == 1 ? "%nExample:%n" : "%nExamples:%n");
        }
        command.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_FOOTER, CommandHelp::footer);
        command.getSubcommands().values().forEach(CommandHelp::addTo);
        return command;
    }

    /** Lists the program's commands under the headings of their tasks. */
    static String commandsByTask(Help help) {
        StringBuilder list = new StringBuilder();
        for (TicketingCommand.Task task : TicketingCommand.TASKS) {
            Map<String, Help> commands = new LinkedHashMap<>(help.subcommands());
            commands.keySet()
                    .retainAll(task.commands().stream()
                            .map(command -> command.getAnnotation(CommandLine.Command.class)
                                    .name())
                            .toList());
            list.append(help.createHeading("%n %s%n", task.heading())).append(help.commandList(commands));
        }
        return list.toString();
    }

    /** Renders the footer without wrapping its lines, so that examples can be copied. */
    private static String footer(Help help) {
        return Stream.of(help.commandSpec().usageMessage().footer())
                .map(line -> line.replace("%n", System.lineSeparator()).replace("%%", "%") + System.lineSeparator())
                .collect(Collectors.joining());
    }

    /** Returns picocli's default colour scheme, but ignores an empty NO_COLOR, which picocli would treat as set. */
    static Help.ColorScheme colours() {
        boolean isMisread =
                "".equals(System.getenv("NO_COLOR")) && System.getenv("TERM") != null && StandardStreams.isTerminal();
        return Help.defaultColorScheme(isMisread ? Help.Ansi.ON : Help.Ansi.AUTO);
    }
}
