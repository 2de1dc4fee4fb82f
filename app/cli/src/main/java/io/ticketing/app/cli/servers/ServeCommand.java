package io.ticketing.app.cli.servers;

import ch.qos.logback.classic.Level;
import io.ticketing.app.cli.base.BaseCommand;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.NamesSetting;
import io.ticketing.app.cli.base.SettingOptions;
import io.ticketing.app.operations.platform.log.LogSetup;
import io.ticketing.app.operations.platform.log.ProcessOutput;
import io.ticketing.app.operations.platform.process.HangUps;
import io.ticketing.server.StartOutcome;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.check.StartCheck;
import io.ticketing.server.check.StartFinding;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.config.ConfigOutcome;
import io.ticketing.server.config.ConfigProblem;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.config.ServerConfigReader;
import io.ticketing.server.config.ServerSettings;
import io.ticketing.server.config.SettingValues;
import io.ticketing.server.metrics.LogMetrics;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** Implements {@code ticketing serve}. */
@CommandLine.Command(
        name = "serve",
        modelTransformer = ServeCommand.Options.class,
        description = {"Run a single server or one node of a cluster.", "Ctrl-C or SIGTERM stops it cleanly."},
        footer = {
            "  ticketing serve",
            "  ticketing serve --in-memory",
            "  ticketing serve --listen 0.3=127.0.0.1:5225 --observer 127.0.0.1:5325",
            "  ticketing serve --config server.yaml --check",
            "  socket_bind=127.0.0.1 server_port=6000 ticketing serve",
            "  ticketing serve --self 127.0.0.1:5226 --peers 127.0.0.1:5225,127.0.0.1:5226,127.0.0.1:5227"
        })
public final class ServeCommand extends BaseCommand {
    private static final Logger LOG = LoggerFactory.getLogger(ServeCommand.class);

    /**
     * The longest time from a request to stop until the exit. With a broken Raft log or a hanging disk, closing may never finish. The
     * service definitions in {@code installer} wait longer than this before they kill the server.
     */
    public static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);

    /** What remains for closing the server, after the wait for the log and a second for the JVM's own exit. */
    private static final Duration CLOSE_TIMEOUT =
            STOP_TIMEOUT.minus(ProcessOutput.EXIT_WAIT).minusSeconds(1);

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Read the settings from this YAML file. See docs/configuration.md.")
    private @Nullable Path config;

    @Option(
            names = "--check",
            description =
                    "Check the settings, tokens, certificates, ports, data directory and cluster without starting"
                            + " the server. It does not read the stored locks. Exits with code 0 if nothing that it checks prevents a start, and with 2 otherwise.")
    private boolean check;

    @Option(
            names = "--stop-with-stdin",
            hidden = true,
            description = "Stop when standard input is closed, for example because the parent process was killed.")
    private boolean stopWithStdin;

    private volatile Optional<MonitorSupervisor> monitor = Optional.empty();

    /** Adds all server settings as options. */
    static final class Options extends SettingOptions {
        Options() {
            super(ServerSettings.all());
        }
    }

    @Override
    protected ExitCode run() {
        if (logsJson()) {
            LogSetup.writeJson();
        }

        return switch (readSettings()) {
            case ConfigOutcome.Invalid invalid when check -> checkReport().print(invalid);
            case ConfigOutcome.Valid valid
            when check -> checkReport().print(valid.warnings(), findings(valid.config()));
            case ConfigOutcome.Invalid invalid -> {
                invalid.problems().forEach(problem -> reportError(problem.toString()));
                yield ExitCode.USAGE;
            }
            case ConfigOutcome.Valid valid -> {
                ProcessOutput.neverWait();
                HangUps.outlive(LOG::warn);
                LogMetrics.readDroppedLinesFrom(ProcessOutput::droppedLines);
                valid.warnings().forEach(warning -> reportError("warning: " + warning));
                logEvents(valid.config().settings());
                yield start(valid.config());
            }
        };
    }

    private ConfigOutcome readSettings() {
        ConfigOutcome outcome = ServerConfigReader.read(Optional.ofNullable(config), System.getenv(), serverFlags());
        if (!(outcome instanceof ConfigOutcome.Valid valid)) {
            return outcome;
        }
        List<ConfigProblem> warnings = new ArrayList<>(valid.warnings());
        // At a start, the monitor logs the table's lesser mistakes. Not even a broken table may keep the locks down.
        Optional<ConfigProblem> broken = NamesSetting.check(valid.config().settings(), check ? warnings::add : _ -> {});
        broken.ifPresent(warnings::add);
        return check && broken.isPresent()
                ? new ConfigOutcome.Invalid(List.of(broken.get()))
                : new ConfigOutcome.Valid(valid.config(), warnings);
    }

    /** Returns whether the log format is JSON. This works even if other settings are invalid. */
    private boolean logsJson() {
        return SettingValues.of(serverFlags(), System.getenv())
                .get(ServerSettings.LOG_FORMAT)
                .equals("json");
    }

    /** Reports a problem in the log's format, so that standard error never mixes JSON and plain lines. */
    private void reportError(String problem) {
        if (logsJson()) {
            LOG.error(problem);
        } else {
            errors().line("ticketing: " + problem);
        }
    }

    private static List<StartFinding> findings(ServerConfig settings) {
        List<StartFinding> all = new ArrayList<>(new StartCheck(settings, InstantSource.system()).check());
        if (settings.observer().isPresent() && settings.settings().get(ServerSettings.MONITOR)) {
            MonitorMemory.now()
                    .shortage()
                    .ifPresent(why -> all.add(new StartFinding("monitor", StartFinding.Status.WARNING, why)));
        }
        return all;
    }

    private CheckReport checkReport() {
        return new CheckReport(textOut());
    }

    static void logEvents(SettingValues settings) {
        if (LoggerFactory.getLogger("io.ticketing.server") instanceof ch.qos.logback.classic.Logger logger) {
            Level named = Level.toLevel(settings.get(ServerSettings.LOG_LEVEL));
            logger.setLevel(settings.get(ServerSettings.DEBUG) ? Level.DEBUG : named);
        }
    }

    private ExitCode start(ServerConfig settings) {
        List<String> data = describeData(settings);
        return switch (TicketingServer.start(settings)) {
            case StartOutcome.Failed(String problem, boolean isTransient) -> {
                reportError(problem);
                // Our service definitions, such as the systemd unit, do not restart the server after the exit code
                // USAGE, but do after any other failure.
                yield isTransient ? ExitCode.BROKEN : ExitCode.USAGE;
            }
            case StartOutcome.Started(TicketingServer server) -> {
                monitor = server.observerAddress()
                        .map(_ -> MonitorSupervisor.start(settings.settings(), server::monitorSite));
                yield serve(server, data);
            }
        };
    }

    private void announce(TicketingServer server) {
        server.addresses()
                .forEach(
                        listener -> textOut().line("serving " + listener.wire().label() + " on " + listener.address()));
        server.observerAddress().ifPresent(address -> textOut().line("observers on " + address));
        server.metricsAddress().ifPresent(address -> textOut().line("metrics and health on http://" + address));
    }

    /** Says where the data is. Call it before the start, which creates the directory. */
    private static List<String> describeData(ServerConfig settings) {
        if (settings.log().isEmpty()) {
            return List.of("locks only in memory");
        }
        ClusterConfig log = settings.log().get();
        String place = (Files.exists(log.dataDirectory()) ? "data in " : "new data directory ") + log.dataDirectory();
        return log.isSingleServer()
                ? List.of(
                        place,
                        "to begin afresh, stop the server, wait until no client works under a lock, and delete that directory")
                : List.of(place);
    }

    private ExitCode serve(TicketingServer server, List<String> data) {
        // The hook halts the JVM itself, so that a requested stop exits with code 0 instead of 128 + the signal number.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(server), "ticketing-stop"));
        if (!server.broken().toCompletableFuture().isDone()) {
            announce(server);
            data.forEach(textOut()::line);
        }
        if (stopWithStdin) {
            Thread.ofPlatform().daemon().name("ticketing-stdin").start(ServeCommand::stopWhenStdinEnds);
        }
        String problem = server.broken().toCompletableFuture().join();
        try {
            reportError(problem);
            close(server);
            if (server.isUnsafeToRestart()) {
                // Wait for the operator's signal, which runs the shutdown hook.
                new Semaphore(0).acquireUninterruptibly();
            }
            stop(server);
        } finally {
            // Stopping can itself run out of memory, and the other threads would then keep the process alive.
            ProcessOutput.halt(ExitCode.BROKEN.number());
        }
        return ExitCode.BROKEN;
    }

    /**
     * Exits when standard input is closed, which means that the parent process is gone. The input itself is discarded.
     */
    private static void stopWhenStdinEnds() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException gone) {
            // A read error also means that the parent is gone.
        }
        Runtime.getRuntime().exit(ExitCode.OK.number());
    }

    /**
     * Closes the server and halts the JVM. The last log line repeats the reason for stopping, because closing may log
     * many lines after the first report. Closing can itself find the server broken, and a second caller must not halt
     * the JVM before the first has finished.
     */
    private synchronized void stop(TicketingServer server) {
        close(server);
        CompletableFuture<String> problem = server.broken().toCompletableFuture();
        if (problem.isDone()) {
            ProcessOutput.halt(ExitCode.BROKEN.number(), () -> textOut().line("stopped: " + problem.join()));
        } else {
            ProcessOutput.halt(ExitCode.OK.number(), () -> textOut().line("stopped"));
        }
    }

    private synchronized void close(TicketingServer server) {
        monitor.ifPresent(MonitorSupervisor::close);
        try {
            Thread closing =
                    Thread.ofPlatform().daemon().name("ticketing-close").start(server::close);
            if (!closing.join(CLOSE_TIMEOUT)) {
                reportError("The server did not shut down within " + CLOSE_TIMEOUT.toSeconds()
                        + " s, so it exits without finishing. Check its disk.");
            }
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
    }
}
