package io.ticketing.installer;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Help.IParamLabelRenderer;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Generates a man page from a picocli command. The page contains what {@code --help} prints for each subcommand. */
final class ManPage {
    private static final int UNLIMITED_WIDTH = 10_000;

    private final Roff roff = new Roff();
    private final CommandLine program;

    private ManPage(CommandLine program) {
        this.program = program;
    }

    /** Returns the page in roff format. */
    static String of(CommandLine program, String version) {
        return new ManPage(program).write(version);
    }

    private String write(String version) {
        String name = program.getCommandName();
        Help help = help(program);
        roff.title(name.toUpperCase(Locale.ROOT), name + " " + version);
        roff.section("NAME").text(name + " - " + description(help));
        roff.section("SYNOPSIS").paragraph(synopsis(help));
        roff.section("DESCRIPTION").paragraph("Every command accepts --help, which prints its section of this page.");
        options(help);
        roff.section("COMMANDS");
        leaves(program).forEach(this::command);
        roff.section("EXIT STATUS AND TOKENS");
        roff.lines(footer(help));
        return roff.toString();
    }

    private static Stream<CommandLine> leaves(CommandLine command) {
        return command.getSubcommands().values().stream()
                .distinct()
                .filter(child -> !child.getCommandSpec().helpCommand())
                .flatMap(child -> child.getSubcommands().isEmpty() ? Stream.of(child) : leaves(child));
    }

    private void command(CommandLine command) {
        Help help = help(command);
        roff.subsection(command.getCommandSpec().qualifiedName());
        roff.paragraph(description(help));
        roff.paragraph(synopsis(help));
        options(help);
        List<String> footer = footer(help);
        if (!footer.isEmpty()) {
            roff.paragraph(
                    command.getCommandSpec().usageMessage().footerHeading().replace("%n", ""));
            roff.lines(footer);
        }
    }

    private void options(Help help) {
        CommandSpec spec = help.commandSpec();
        IParamLabelRenderer labels = help.createDefaultParamLabelRenderer();
        for (PositionalParamSpec parameter : spec.positionalParameters()) {
            if (!parameter.hidden()) {
                roff.term(label(labels, parameter).strip(), description(parameter));
            }
        }
        for (OptionSpec option : spec.options()) {
            if (!option.hidden()) {
                roff.term(String.join(", ", option.names()) + label(labels, option), description(option));
            }
        }
    }

    private static String label(IParamLabelRenderer labels, ArgSpec argument) {
        return labels.renderParameterLabel(argument, Ansi.OFF, List.of()).toString();
    }

    private static String description(ArgSpec argument) {
        return String.join(" ", argument.description());
    }

    private static Help help(CommandLine command) {
        command.getCommandSpec().usageMessage().width(UNLIMITED_WIDTH);
        return new Help(command.getCommandSpec(), Help.defaultColorScheme(Ansi.OFF));
    }

    private static String description(Help help) {
        return help.description().lines().map(String::strip).collect(Collectors.joining(" "));
    }

    private static String synopsis(Help help) {
        return help.synopsis(0).lines().map(String::strip).collect(Collectors.joining(" "));
    }

    private static List<String> footer(Help help) {
        return help.footer().lines().toList();
    }
}
