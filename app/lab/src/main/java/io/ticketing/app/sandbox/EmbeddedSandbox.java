package io.ticketing.app.sandbox;

import io.ticketing.app.drill.DrillResults;
import io.ticketing.app.drill.LocalLab;
import io.ticketing.app.intent.Sandbox;
import io.ticketing.app.state.Target;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.StartOutcome;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.Listener;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.config.ServerConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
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

    private final Function<HostPort, AutoCloseable> load;
    private final LocalLab lab = new LocalLab(new DrillResults());
    private final HostPort wanted;
    private final Consumer<String> announce;
    private @Nullable TicketingServer server;
    private @Nullable AutoCloseable running;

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
        if (server != null) {
            return runningAt(server, withLoad);
        }
        return switch (listen()) {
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
     * Stops the running server and starts another on the same ports. The new one has no locks.
     *
     * @throws IOException if another program has taken a port in between; no server runs then
     */
    public synchronized void restart() throws IOException {
        TicketingServer old = Objects.requireNonNull(server, "The sandbox is not running.");
        List<Listener> listeners = old.addresses();
        HostPort observer = old.observerAddress().orElseThrow();
        old.close();
        server = null;
        server = switch (listen(
                listeners.getFirst().address(), listeners.getLast().address(), observer)) {
            case StartOutcome.Started(TicketingServer started) -> started;
            case StartOutcome.Failed(String problem, boolean _) -> throw new IOException(problem);
        };
    }

    private StartOutcome listen() {
        HostPort observer = wanted.observerByConvention();
        if (!wanted.equals(FREE) && !isListening(wanted) && !isListening(observer)) {
            HostPort next = wanted.withPort(wanted.port() + 1);
            if (listen(wanted, isListening(next) ? FREE : next, observer) instanceof StartOutcome.Started started) {
                return started;
            }
        }
        return listen(FREE, FREE, FREE);
    }

    private static StartOutcome listen(HostPort wire03, HostPort wire04, HostPort observer) {
        List<Listener> listeners =
                List.of(new Listener(WireVersion.V0_3, wire03), new Listener(WireVersion.V0_4, wire04));
        return TicketingServer.start(new ServerConfig(listeners, Optional.of(observer), LIMITS, ClientToken.NONE));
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
        String options =
                at.client().equals(HostPort.DEFAULT) ? "" : " --server " + at.client() + " --observer " + at.observer();
        return "ticketing: " + taken + "the demo's server is on " + at.client() + ", its observer port on "
                + at.observer() + ", wire 0.4 on " + wire04 + ". Try: ticketing keys" + options;
    }

    private Start.Running runningAt(TicketingServer started, boolean withLoad) {
        HostPort client = started.addresses().getFirst().address();
        if (!withLoad) {
            closeQuietly(running);
            running = null;
        } else if (running == null) {
            running = load.apply(client);
        }
        HostPort observer = started.observerAddress().orElse(client.observerByConvention());
        return new Start.Running(new Target("Sandbox", client, observer));
    }

    @Override
    public Start startCluster(int nodes) {
        try {
            return new Start.Running(lab.start(nodes));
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
