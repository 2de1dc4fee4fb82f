package io.ticketing.app.cli;

import io.ticketing.app.console.ConsoleLauncher;
import io.ticketing.app.demo.DemoLoad;
import io.ticketing.app.intent.Sandbox;
import io.ticketing.app.sandbox.EmbeddedSandbox;
import io.ticketing.app.state.Target;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ticketing demo}. */
@CommandLine.Command(
        name = "demo",
        description = "Start a server with a believable load in this process, and open the console on it; "
                + "without a display, the live table in the terminal.",
        footer = {"  ticketing demo", "  ticketing demo --seconds 30"})
final class DemoCommand extends BaseCommand {
    @Mixin
    private FilterOption filter = new FilterOption();

    @Mixin
    private SecondsOption endAfter = new SecondsOption();

    @Option(names = "--terminal", description = "Show the table in the terminal, even with a display.")
    private boolean terminal;

    @Override
    ExitCode run() throws InterruptedException {
        if (!terminal && ConsoleLauncher.hasToolkit() && ConsoleLauncher.hasDisplay() && isShownInConsole()) {
            return ExitCode.OK;
        }
        if (!terminal) {
            String missing = ConsoleLauncher.hasToolkit() ? "display" : "JavaFX";
            errors().line("ticketing: There is no " + missing + " here, so the demo is shown in the terminal.");
        }
        try (Sandbox sandbox = new EmbeddedSandbox(DemoLoad::start)) {
            return switch (sandbox.start(true)) {
                case Sandbox.Start.Failed failed -> fail(ExitCode.USAGE, failed.sentence());
                case Sandbox.Start.Running running -> watch(running.target());
            };
        }
    }

    private boolean isShownInConsole() {
        List<String> arguments = new ArrayList<>(List.of("--sandbox=load"));
        if (endAfter.seconds() > 0) {
            arguments.add("--seconds=" + endAfter.seconds());
        }
        return ConsoleLauncher.launch(arguments, environmentTokens().consoleSecrets());
    }

    private ExitCode watch(Target target) throws InterruptedException {
        boolean table = StandardStreams.isTerminal();
        errors().line("ticketing: the demo's server is on " + target.client() + ", its observer port on "
                + target.observer() + ".");
        try (ObservedTable look = ObservedTable.at(target, filter.subscription(!table))) {
            return table
                    ? new TerminalWatch(look, filter, errors()).run(endAfter.seconds())
                    : new EventPrinter(look, filter.checkedKeys(), words(), errors()).run(endAfter.seconds());
        }
    }
}
