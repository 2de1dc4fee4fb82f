package io.ticketing.app.cli;

import io.ticketing.app.console.ConsoleLauncher;
import io.ticketing.app.demo.Story;
import io.ticketing.app.intent.Sandbox;
import io.ticketing.app.names.NameTable;
import io.ticketing.app.sandbox.EmbeddedSandbox;
import io.ticketing.app.state.Target;
import io.ticketing.protocol.HostPort;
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
        footer = {"  ticketing demo", "  ticketing demo --seconds 30", "  ticketing demo --story payments"})
final class DemoCommand extends BaseCommand {
    private static final int HIGHEST_PORT = 65_535 - HostPort.OBSERVER_PORT_OFFSET;

    @Mixin
    private FilterOption filter = new FilterOption();

    @Mixin
    private SecondsOption endAfter = new SecondsOption();

    @Option(names = "--terminal", description = "Show the table in the terminal, even with a display.")
    private boolean terminal;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description =
                    "For clients, on loopback, with wire 0.4 next to it and observers 100 above; free ones for 0, or where they are taken"
                            + " (default: ${DEFAULT-VALUE}).")
    private int port = HostPort.DEFAULT_CLIENT_PORT;

    @Option(
            names = "--story",
            paramLabel = "NAME",
            description =
                    "What the clients do: everyday (the default), or payments: a holder hangs, 40 clients queue behind it,"
                            + " two wait for each other, and one dies with its key.")
    private Story story = Story.EVERYDAY;

    @Override
    ExitCode run() throws InterruptedException {
        if (port < 0 || port > HIGHEST_PORT) {
            throw wrong("--port is 0 to " + HIGHEST_PORT + ", not " + port + ".");
        }
        if (!terminal && ConsoleLauncher.hasToolkit() && ConsoleLauncher.hasDisplay() && isShownInConsole()) {
            return ExitCode.OK;
        }
        if (!terminal) {
            String missing = ConsoleLauncher.hasToolkit() ? "display" : "JavaFX";
            errors().line("ticketing: There is no " + missing + " here, so the demo is shown in the terminal.");
        }
        try (Sandbox sandbox = new EmbeddedSandbox(story::start, port, errors()::line)) {
            return switch (sandbox.start(true)) {
                case Sandbox.Start.Failed failed ->
                    fail(ExitCode.USAGE, failed.problem().toString());
                case Sandbox.Start.Running running -> watch(running.target());
            };
        }
    }

    private boolean isShownInConsole() {
        List<String> arguments = new ArrayList<>(List.of("--sandbox=load", "--port=" + port, "--story=" + story));
        if (endAfter.seconds() > 0) {
            arguments.add("--seconds=" + endAfter.seconds());
        }
        return ConsoleLauncher.launch(arguments, environmentTokens().consoleSecrets());
    }

    private ExitCode watch(Target target) throws InterruptedException {
        boolean table = StandardStreams.isTerminal();
        if (!table) {
            filter.warnWithoutTable("events");
        }
        try (ObservedTable observed = ObservedTable.at(target, filter.subscription(!table))) {
            return table
                    ? new TerminalWatch(observed, filter, NameTable.EMPTY, errors())
                            .named("demo on " + target.client())
                            .run(endAfter.seconds())
                    : new EventPrinter(filter.checkedKeys(), words()).follow(observed, endAfter.seconds(), errors());
        }
    }
}
