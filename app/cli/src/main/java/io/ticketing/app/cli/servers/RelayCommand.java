package io.ticketing.app.cli.servers;

import io.ticketing.app.cli.base.BaseCommand;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.NamesSetting;
import io.ticketing.app.cli.base.SettingOptions;
import io.ticketing.app.cli.base.connection.TlsOption;
import io.ticketing.app.operations.platform.log.ProcessOutput;
import io.ticketing.app.operations.platform.process.HangUps;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.config.RelayConfig;
import io.ticketing.server.loop.Clocks;
import io.ticketing.server.net.FileHandles;
import io.ticketing.server.net.ServerTls;
import io.ticketing.server.relay.Relay;
import io.ticketing.server.relay.RelayOptions;
import io.ticketing.server.relay.RelayRoute;
import io.ticketing.server.relay.RouteLists;
import io.ticketing.server.relay.table.RelayObserverPorts;
import io.ticketing.server.relay.table.RelayTable;
import io.ticketing.tls.ClientTls;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code ticketing relay}. */
@CommandLine.Command(
        name = "relay",
        modelTransformer = RelayCommand.Options.class,
        description = {
            "Pass clients to a server, and show their locks on an observer port.",
            "Use it for a server that has no observer port. The relay is one more thing that can fail in the path of"
                    + " every lock, so it is meant for staging and diagnosis. --tls and --tls-ca apply to its"
                    + " connections to the server. See docs/relay.md."
        },
        footer = {
            "  ticketing relay --listen 127.0.0.1:6225 --server db7:5225",
            "  ticketing relay --listen 127.0.0.1:6225,6226,6227 --server db1,db2,db3"
        })
public final class RelayCommand extends BaseCommand {
    /** This limit on each step of a stop matters only if the relay's thread or the disk hangs. */
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(3);

    private static final String ADDRESSES = "HOST:PORT[,...]";

    @Option(
            names = "--listen",
            required = true,
            paramLabel = ADDRESSES,
            description = "Where clients connect, with one address for each node. For a second wire, repeat --listen"
                    + " and --server.")
    private List<String> listen = List.of();

    @Option(
            names = {"-s", "--server"},
            required = true,
            paramLabel = ADDRESSES,
            description = "The server, or all nodes of the cluster in the order of their list of peers.")
    private List<String> server = List.of();

    @Option(
            names = "--advertise",
            paramLabel = ADDRESSES,
            description = "The relay's addresses as its clients spell them, for the redirects of wire 0.3 (default:"
                    + " those of --listen).")
    private List<String> advertise = List.of();

    @Option(
            names = {"-o", "--observer"},
            paramLabel = ADDRESSES,
            description = "The observer port for each address in --listen (default: its port + 100, on loopback).")
    private List<String> observer = List.of();

    @Option(
            names = "--history",
            paramLabel = "DIR",
            description = "Also write the history and the journal into this directory, so that they survive a restart.")
    private @Nullable Path history;

    @Mixin
    private TlsOption serverSideTls = new TlsOption();

    /** Adds the settings that the relay shares with a server. */
    static final class Options extends SettingOptions {
        Options() {
            super(RelayConfig.SETTINGS);
        }
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        List<RelayRoute> routes = routes();
        List<HostPort> clientPorts = routes.stream().map(RelayRoute::listen).toList();
        return switch (RelayConfig.read(clientPorts, observer, System.getenv(), serverFlags())) {
            case RelayConfig.Invalid invalid -> {
                invalid.problems().forEach(problem -> errors().line("ticketing: " + problem));
                yield ExitCode.USAGE;
            }
            case RelayConfig.Valid valid -> {
                NamesSetting.check(valid.config().settings(), _ -> {}).ifPresent(problem -> warn(problem.toString()));
                ProcessOutput.neverWait();
                HangUps.outlive(this::warn);
                valid.warnings().forEach(warning -> warn(warning.toString()));
                RouteLists.exposureWarning(routes).ifPresent(this::warn);
                ServeCommand.logEvents(valid.config().settings());
                yield start(routes, valid.config());
            }
        };
    }

    private List<RelayRoute> routes() {
        try {
            return RouteLists.parse(listen, server, advertise);
        } catch (IllegalArgumentException invalid) {
            throw usageError(String.valueOf(invalid.getMessage()));
        }
    }

    private ExitCode start(List<RelayRoute> routes, RelayConfig config) throws InterruptedException {
        ClientTls trust = serverSideTls.tls();
        try (ServerTls tls =
                config.tls().isPresent() ? ServerTls.open(config.tls().get()) : null) {
            Optional<ServerTls> clientSideTls = Optional.ofNullable(tls);
            clientSideTls.ifPresent(open -> open.watch(() -> {}));
            int maxConnections = FileHandles.ofThisProcess().fitRelayed(RelayOptions.DEFAULT_MAX_CONNECTIONS);
            return relay(new RelayOptions(routes, clientSideTls, trust, maxConnections), config);
        } catch (IOException unusable) {
            return fail(ExitCode.USAGE, String.valueOf(unusable.getMessage()));
        }
    }

    private ExitCode relay(RelayOptions options, RelayConfig config) throws IOException, InterruptedException {
        Clocks clocks = Clocks.system();
        try (Relay relay = new Relay(clocks.nanoTime())) {
            RelayTable table = RelayTable.of(relay, options.routes(), clocks.nanoTime());
            List<RelayRoute> routes = relay.open(options, table);
            var settings = new RelayObserverPorts.Settings(
                    config.observers(),
                    config.observerToken(),
                    config.monitorToken(),
                    options.clientSideTls(),
                    Optional.ofNullable(history),
                    clocks);
            try (RelayObserverPorts observers = RelayObserverPorts.open(table, routes, settings);
                    MonitorSupervisor monitor = MonitorSupervisor.start(config.settings(), observers::monitorSite)) {
                return runUntilStopped(relay, routes, observers, monitor);
            }
        }
    }

    private ExitCode runUntilStopped(
            Relay relay, List<RelayRoute> routes, RelayObserverPorts observers, MonitorSupervisor monitor)
            throws InterruptedException {
        Thread hook = new Thread(() -> stop(relay, observers, monitor), "ticketing-stop");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            routes.forEach(route -> textOut().line("relaying to " + route.server() + " on " + route.listen()));
            observers.addresses().forEach(address -> textOut().line("observers on " + address));
            var _ = relay.thread().terminationFuture().await();
            return fail(
                    ExitCode.BROKEN, "The relay has stopped, probably because it ran out of memory. Start it again.");
        } finally {
            Runtime.getRuntime().removeShutdownHook(hook);
        }
    }

    /**
     * Runs in the shutdown hook. A grant that stayed in the relay would lock its key for the whole lease. The hook halts
     * the JVM itself, so that a requested stop exits with code 0 instead of 128 + the signal number.
     */
    private static void stop(Relay relay, RelayObserverPorts observers, MonitorSupervisor monitor) {
        try {
            monitor.close();
            Thread draining =
                    Thread.ofPlatform().daemon().name("ticketing-close").start(relay::drain);
            var _ = draining.join(DRAIN_TIMEOUT);
            Thread saving = Thread.ofPlatform().daemon().name("ticketing-save").start(observers::close);
            var _ = saving.join(DRAIN_TIMEOUT);
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        } finally {
            ProcessOutput.halt(ExitCode.OK.number());
        }
    }
}
