package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.BaseCommand;
import io.ticketing.app.cli.base.EnglishLocale;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.arguments.SecondsOption;
import io.ticketing.app.cli.base.connection.ObservedTable;
import io.ticketing.app.cli.base.terminal.StandardStreams;
import io.ticketing.app.console.ConsoleLauncher;
import io.ticketing.app.console.ConsoleOptions;
import io.ticketing.app.console.Startup;
import io.ticketing.app.drills.demo.DemoRecording;
import io.ticketing.app.drills.demo.DemoSandbox;
import io.ticketing.app.drills.demo.DemoService;
import io.ticketing.app.drills.demo.Story;
import io.ticketing.app.operations.action.Sandbox;
import io.ticketing.app.operations.analysis.alarms.SavedThresholds;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.support.doctor.DisplayProblem;
import io.ticketing.protocol.HostPort;
import io.ticketing.shell.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** Implements {@code ticketing demo}. */
@CommandLine.Command(
        name = "demo",
        defaultValueProvider = DemoCommand.ContendedKeysFirst.class,
        description = {
            "Start a server with simulated clients and a monitor, and open the console on it.",
            "A single server begins with an hour of history from those clients.",
            "Without a display or with --terminal, the terminal shows the findings and a live table of keys. If the"
                    + " output goes into a pipe or a file instead, each request and outcome is printed as a line, as"
                    + " by watch --events.",
            "",
            "Stories:",
            "  everyday             A shop during a sale, with one hot key (the default).",
            "  payments             A hanging holder, a dead one and a deadlock at once.",
            "  hanging-holder       A worker hangs with a lock, and twelve others wait.",
            "  hot-key              Twenty workers queue for one key.",
            "  lease-overrun        Every third run of a job outlasts its lease.",
            "  dead-holder          A worker crashes with 200 keys that others want.",
            "  orphaned-grant       A grant's reply is lost, and its client retries.",
            "  starvation           Three workers try without waiting and never win.",
            "  leak                 A busy program stops releasing its keys.",
            "  deadlock             Two transfers wait for each other's account.",
            "  slow-client          One of six workers holds a key 60 times as long.",
            "  slowdown             The work of all clients becomes 20 times as slow.",
            "  unreleased-locks     Every twelfth lock is never released.",
            "  degraded             Many requests time out, and no holder stands out.",
            "  refused-connections  Four clients use TLS, but the server does not.",
            "  traffic-change       The steady requests of one service stop.",
            "  capacity             More threads want a key than its queue can hold.",
            "  restart              The server restarts and forgets its locks.",
            "  no-leader            Two of a local cluster's three nodes are killed.",
            "  node-down            One of a local cluster's three nodes is killed.",
            "  replicas-differ      One node's state differs (a generated recording).",
            "  unreachable          The console's tunnel to the server closes.",
            "  threshold            Keys expire on purpose and exceed a threshold.",
            ""
        },
        footer = {"  ticketing demo", "  ticketing demo --seconds 30", "  ticketing demo --story payments"})
public final class DemoCommand extends BaseCommand {
    private static final int HIGHEST_PORT = 65_535 - HostPort.OBSERVER_PORT_OFFSET;

    @Mixin
    private FilterOption filter = new FilterOption();

    @Mixin
    private SecondsOption endAfter = new SecondsOption();

    @Option(
            names = "--terminal",
            description = "Do not open the console. Show the live table, or print events into a pipe.")
    private boolean terminal;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description =
                    "The client port for wire 0.3, on loopback. Wire 0.4 uses the next port, and observers use this"
                            + " port + 100. Free ports are chosen if these are in use, or for 0 (default:"
                            + " ${DEFAULT-VALUE}).")
    private int port = HostPort.DEFAULT_CLIENT_PORT;

    @Option(
            names = "--story",
            paramLabel = "NAME",
            converter = StoryName.class,
            description = "The story to play, from the list above (default: everyday).")
    private Story story = Story.EVERYDAY;

    static final class StoryName implements CommandLine.ITypeConverter<Story> {
        @Override
        public Story convert(String text) {
            return Story.byLabel(text)
                    .orElseThrow(() -> new CommandLine.TypeConversionException("There is no story \"" + text
                            + "\". Choose one of "
                            + Arrays.stream(Story.values()).map(Story::label).collect(Collectors.joining(", ")) + "."));
        }
    }

    static final class ContendedKeysFirst implements CommandLine.IDefaultValueProvider {
        @Override
        public @Nullable String defaultValue(ArgSpec argument) {
            return argument instanceof OptionSpec option && option.longestName().equals("--sort") ? "waiters" : null;
        }
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        if (port < 0 || port > HIGHEST_PORT) {
            throw usageError("--port must be from 0 to " + HIGHEST_PORT + ", not " + port + ".");
        }
        return story.isRecorded() ? showRecording() : play();
    }

    private ExitCode showRecording() {
        Path file;
        try {
            file = DemoRecording.copyToTemporaryFile();
        } catch (IOException cannot) {
            return fail(
                    ExitCode.USAGE,
                    "The story's recording cannot be written to a temporary file: " + cannot.getMessage());
        }
        errors().line("ticketing: Correctly working nodes never have different states, so this story is a"
                + " recording of a simulated cluster. In the console, play it and open the Overview. Or try:"
                + " " + Shell.local().line("ticketing", "diagnose", file.toString()));
        if (!terminal) {
            showInConsole(new Startup.Recording(file)).ifPresent(why -> errors().line("ticketing: " + why));
        }
        return ExitCode.OK;
    }

    private ExitCode play() throws InterruptedException {
        boolean isTable = StandardStreams.canRedraw();
        if (!terminal) {
            Optional<String> obstacle = showInConsole(new Startup.Demo(story, port));
            if (obstacle.isEmpty()) {
                return ExitCode.OK;
            }
            errors().line("ticketing: " + obstacle.get()
                    + (isTable
                            ? " The demo is shown in the terminal instead."
                            : " The demo prints its events instead."));
        }
        try (Sandbox sandbox = new DemoSandbox(story, port, errors()::line).withMonitor()) {
            return switch (sandbox.start(true)) {
                case Sandbox.Start.Failed failed ->
                    fail(ExitCode.USAGE, failed.problem().toString());
                case Sandbox.Start.Running running ->
                    isTable ? showTable(running.target()) : printEvents(running.target());
            };
        }
    }

    /** Blocks until the console is closed, or returns why it cannot open. */
    private Optional<String> showInConsole(Startup startup) {
        if (!ConsoleLauncher.hasToolkit()) {
            return Optional.of("No JavaFX is available, so the console cannot open.");
        }
        ConsoleOptions options = ConsoleOptions.of(startup, environmentTokens().consoleSecrets());
        return ConsoleLauncher.launch(options.withSeconds(endAfter.seconds())).map(DisplayProblem::sentences);
    }

    private ExitCode showTable(Target target) throws InterruptedException {
        EnglishLocale.makeDefault();
        try (ObservedTable observed = ObservedTable.at(target, filter.liveSubscription());
                LiveFindings findings = new LiveFindings(target, SavedThresholds.ofCurrentUser(target, this::warn))) {
            return new TerminalWatch(observed, filter, NameTable.EMPTY, errors())
                    .named("demo on " + target.client())
                    .below(new DemoBanner(new DemoIntroduction(target), findings))
                    .run(endAfter.seconds());
        }
    }

    private ExitCode printEvents(Target target) throws InterruptedException {
        filter.warnWithoutTable("events");
        try (ObservedTable observed = ObservedTable.at(target, filter.subscription(true))) {
            new DemoIntroduction(target).lines(Integer.MAX_VALUE).forEach(errors()::line);
            return new EventPrinter(filter.validatedKeyMatcher(), textOut(), Optional.empty(), DemoService.names())
                    .follow(observed, endAfter.seconds(), errors());
        }
    }
}
