package io.ticketing.app.cli;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** What the help of all commands has in common. */
final class CommandHelp {
    private CommandHelp() {}

    /** Gives this command and all below it {@code --help}, and a heading for their examples; returns the command. */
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

    /** Never wrapped: an example has to survive being copied. */
    private static String footer(Help help) {
        return Stream.of(help.commandSpec().usageMessage().footer())
                .map(line -> line.replace("%n", System.lineSeparator()).replace("%%", "%") + System.lineSeparator())
                .collect(Collectors.joining());
    }

    /** As picocli decides, except that it would take an empty NO_COLOR for a wish. */
    static Help.ColorScheme colours() {
        boolean isMisread =
                "".equals(System.getenv("NO_COLOR")) && System.getenv("TERM") != null && StandardStreams.isTerminal();
        return Help.defaultColorScheme(isMisread ? Help.Ansi.ON : Help.Ansi.AUTO);
    }
}
