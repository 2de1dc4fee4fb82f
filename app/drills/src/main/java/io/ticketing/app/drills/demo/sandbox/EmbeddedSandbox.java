package io.ticketing.app.drills.demo.sandbox;

import io.ticketing.app.drills.results.DrillResults;
import io.ticketing.app.drills.run.LocalLab;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.action.Sandbox;
import io.ticketing.app.operations.action.StartFailure;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.observer.proto.ConnectionRefusal;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.StartOutcome;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.Listener;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.loop.FrontEndCounters;
import io.ticketing.shell.Shell;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The sandbox: a throwaway lock server for experiments, which runs in this process and listens on loopback. This class
 * is thread-safe.
 */
public final class EmbeddedSandbox implements Sandbox {

    private static final int PROBE_MILLIS = 200;
    private static final HostPort FREE = HostPort.DEFAULT.withPort(0);
    /** The queues are short, so that users can see one fill up. */
    private static final LockLimits LIMITS = new LockLimits(64, 4_096, 1_000_000, 1_000, 1_024);

    /**
     * The time between two samples of the simulated history. A real server samples four times as often, which would
     * make the demo slow to start. The console would take two seconds without a sample for a silent server.
     */
    private static final Duration SAMPLE_EVERY = Duration.ofMillis(1_900);

    private final Function<HostPort, AutoCloseable> load;
    private final LocalLab lab = new LocalLab(new DrillResults());
    private final HostPort wanted;
    private final Consumer<String> announce;
    private @Nullable TicketingServer server;
    private @Nullable AutoCloseable running;
    private @Nullable Consumer<SimulatedClients> script;

    /**
     * Creates a sandbox that will listen on free ports.
     *
     * @param load starts a demo load against the server at the given address; closing its result stops the load
     */
    public EmbeddedSandbox(Function<HostPort, AutoCloseable> load) {
        this(load, 0, _ -> {});
    }

    /**
     * Creates a sandbox server on a fixed port, so that other programs can find it.
     *
     * @param port the client port, 0..65435; protocol version 0.4 uses the next port and observers the port 100 higher.
     *     Free ports are used for 0, or if these are in use.
     * @param announce receives a line for the terminal with the addresses, once the server listens
     */
    public EmbeddedSandbox(Function<HostPort, AutoCloseable> load, int port, Consumer<String> announce) {
        this.load = load;
        this.wanted = FREE.withPort(port);
        this.announce = announce;
    }

    @Override
    public synchronized Start start(boolean withLoad) {
        return server != null ? runningAt(server, withLoad) : launch(TicketingServer::start, withLoad);
    }

    /**
     * Starts the server with simulated clients in place of the load, unless such clients already run. A new server
     * starts in the past, and has recorded what the clients did since then. A server that is already running keeps its
     * locks, and gets no such history. {@code start(false)} stops the clients.
     *
     * @param history how long ago a new server starts
     * @param script connects the clients and schedules their first requests
     */
    public synchronized Start startSimulated(Duration history, Consumer<SimulatedClients> script) {
        this.script = script;
        if (server == null) {
            return launch(config -> startInThePast(config, history, script), true);
        }
        if (running == null) {
            running = simulate(server, script);
        }
        return runningAt(server, true);
    }

    private StartOutcome startInThePast(ServerConfig config, Duration history, Consumer<SimulatedClients> script) {
        SimulatedPast past = new SimulatedPast(history, SAMPLE_EVERY, script);
        StartOutcome outcome = past.start(config);
        running = outcome instanceof StartOutcome.Started ? past : null;
        return outcome;
    }

    private static AutoCloseable simulate(TicketingServer server, Consumer<SimulatedClients> script) {
        SimulatedClients clients = new SimulatedClients(server, Duration.ZERO);
        server.loop().execute(() -> {
            clients.runInRealTime();
            script.accept(clients);
        });
        return clients::close;
    }

    private Start launch(Function<ServerConfig, StartOutcome> starter, boolean withLoad) {
        return switch (listen(starter)) {
            case StartOutcome.Started(TicketingServer started) -> {
                server = started;
                Start.Running there = runningAt(started, withLoad);
                announce.accept(announcement(
                        there.target(), started.addresses().getLast().address()));
                yield there;
            }
            case StartOutcome.Failed(String problem, boolean _) ->
                new Start.Failed(StartFailure.on(FREE.host(), problem));
        };
    }

    /**
     * Stops the running server and starts another on the same ports. The new one has no locks. Simulated clients
     * start afresh.
     *
     * @throws IOException if another program has taken a port in between; no server runs then
     */
    public synchronized void restart() throws IOException {
        TicketingServer old = runningServer();
        List<Listener> listeners = old.addresses();
        HostPort observer = old.observerAddress().orElseThrow();
        Consumer<SimulatedClients> simulated = script;
        if (simulated != null) {
            closeQuietly(running);
            running = null;
        }
        old.close();
        server = null;
        server = switch (listen(
                TicketingServer::start,
                listeners.getFirst().address(),
                listeners.getLast().address(),
                observer)) {
            case StartOutcome.Started(TicketingServer started) -> started;
            case StartOutcome.Failed(String problem, boolean _) -> throw new IOException(problem);
        };
        if (simulated != null) {
            running = simulate(server, simulated);
        }
    }

    /** Connects a simulated client with this name and IP address to the running server. */
    public Worker connect(String client) {
        return new Worker(runningServer(), client);
    }

    /** Has the running server refuse a simulated connection from this IP address, whose peer speaks another protocol. */
    public void refuseConnection(String host) {
        TicketingServer refusing = runningServer();
        refusing.loop().execute(() -> {
            FrontEndCounters counters = refusing.figures();
            counters.accepted();
            counters.refused(
                    host,
                    ConnectionRefusal.CONNECTION_REFUSAL_MALFORMED,
                    refusing.loop().nowNanos());
            counters.closed();
        });
    }

    private synchronized TicketingServer runningServer() {
        return Objects.requireNonNull(server, "The sandbox is not running.");
    }

    private StartOutcome listen(Function<ServerConfig, StartOutcome> starter) {
        HostPort observer = wanted.observerByConvention();
        if (!wanted.equals(FREE) && !isListening(wanted) && !isListening(observer)) {
            HostPort next = wanted.withPort(wanted.port() + 1);
            if (listen(starter, wanted, isListening(next) ? FREE : next, observer)
                    instanceof StartOutcome.Started started) {
                return started;
            }
        }
        return listen(starter, FREE, FREE, FREE);
    }

    private static StartOutcome listen(
            Function<ServerConfig, StartOutcome> starter, HostPort wire03, HostPort wire04, HostPort observer) {
        List<Listener> listeners =
                List.of(new Listener(WireVersion.V0_3, wire03), new Listener(WireVersion.V0_4, wire04));
        return starter.apply(new ServerConfig(listeners, Optional.of(observer), LIMITS, ClientToken.NONE));
    }

    /**
     * Returns whether something already accepts connections at this address. Some systems allow binding loopback while
     * another server listens on all addresses, and that server's clients would then get the demo's locks.
     */
    private static boolean isListening(HostPort address) {
        try (Socket probe = new Socket()) {
            probe.connect(new InetSocketAddress(address.host(), address.port()), PROBE_MILLIS);
            return true;
        } catch (IOException nobody) {
            return false;
        }
    }

    private String announcement(Target at, HostPort wire04) {
        String taken = wanted.equals(FREE) || wanted.equals(at.client())
                ? ""
                : "port " + wanted.port() + " or "
                        + wanted.observerByConvention().port() + " is taken, so ";
        String options = at.client().equals(HostPort.DEFAULT)
                ? ""
                : " "
                        + Shell.local()
                                .line(
                                        "--server",
                                        at.client().toString(),
                                        "--observer",
                                        at.observer().toString());
        return "ticketing: " + taken + "the demo's server is on " + at.client() + ", its observer port on "
                + at.observer() + ", wire 0.4 on " + wire04 + ". Try: ticketing keys" + options;
    }

    private Start.Running runningAt(TicketingServer started, boolean withLoad) {
        HostPort client = started.addresses().getFirst().address();
        if (!withLoad) {
            closeQuietly(running);
            running = null;
            script = null;
        } else if (running == null) {
            running = load.apply(client);
        }
        HostPort observer = started.observerAddress().orElse(client.observerByConvention());
        return new Start.Running(new Target("Sandbox", client, observer));
    }

    @Override
    public Start startCluster(Intent.StartLocalCluster wanted) {
        try {
            return new Start.Running(lab.start(wanted));
        } catch (IOException cannot) {
            return new Start.Failed(Problem.from(cannot));
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
            return new Start.Failed(Problem.from(closing));
        }
    }

    /** Returns the object that starts the local cluster and injects faults into it. */
    public LocalLab lab() {
        return lab;
    }

    @Override
    public synchronized void close() {
        closeQuietly(running);
        closeQuietly(server);
        lab.close();
        running = null;
        server = null;
    }

    private static void closeQuietly(@Nullable AutoCloseable closeable) {
        try {
            if (closeable != null) {
                closeable.close();
            }
        } catch (Exception onTheWayOut) {
            throw new IllegalStateException("The sandbox could not be closed.", onTheWayOut);
        }
    }
}
