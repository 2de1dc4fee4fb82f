package io.ticketing.server.relay;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.ticketing.net.TcpDialer;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.net.FileHandles;
import io.ticketing.server.net.Ports;
import io.ticketing.server.net.RateLimitedLog;
import io.ticketing.server.net.Seats;
import io.ticketing.tls.TlsSetup;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Passes client connections one to one to a server or to the nodes of a cluster, on one thread. It forwards the
 * original bytes, except for the addresses in the redirects of wire 0.3. Open and close it from a thread other than its
 * own.
 */
public final class Relay implements AutoCloseable {
    private final Ports ports = new Ports("ticketing-relay");
    private final TcpDialer dialer = new TcpDialer();
    private final RecoveryProbe recovery = new RecoveryProbe(dialer, ports.thread());
    private final Map<Long, ConnectionPair> pairs = new HashMap<>();
    private final LongSupplier nanoTime;
    private long lastConnectionId;

    /** Creates the relay's thread. No port is open until {@link #open} is called. */
    public Relay(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Returns the thread on which the listener and the gate run. */
    public EventLoop thread() {
        return ports.thread();
    }

    /**
     * Opens the ports, and returns the routes with port 0 replaced by the actual ports. Call it once.
     *
     * @throws IOException with a message for the user, if a port cannot be bound or TLS cannot be set up
     */
    public List<RelayRoute> open(RelayOptions options, RelayListener listener) throws IOException {
        return openPorts(options, listener, null);
    }

    /** Opens the ports of a relay that injects faults. See {@link #open(RelayOptions, RelayListener)}. */
    public List<RelayRoute> open(RelayOptions options, RelayListener listener, ReplyGate gate) throws IOException {
        return openPorts(options, listener, gate);
    }

    private List<RelayRoute> openPorts(RelayOptions options, RelayListener listener, @Nullable ReplyGate gate)
            throws IOException {
        TlsSetup serverSideTls = TlsSetup.of(options.serverSideTls());
        if (serverSideTls instanceof TlsSetup.Broken broken) {
            throw new IOException(broken.sentence());
        }
        // Clients can connect to the first port while the later ports are still being bound.
        List<RelayRoute> routes = new CopyOnWriteArrayList<>(options.routes());
        RateLimitedLog log = new RateLimitedLog(LoggerFactory.getLogger(Relay.class), nanoTime);
        Seats seats =
                new Seats(options.maxConnections(), FileHandles.ofThisProcess().relayedSpareSeats());
        RelayContext context = new RelayContext(
                nanoTime,
                new GuardedListener(listener, log),
                gate,
                new LeaderRoutes(routes),
                new RequestBudget(),
                seats,
                log);
        for (int i = 0; i < routes.size(); i++) {
            int route = i;
            HostPort bound = ports.open(
                    routes.get(route).listen(),
                    "the relay",
                    "--listen HOST:PORT",
                    client -> accept(client, route, options, serverSideTls, context));
            routes.set(route, routes.get(route).boundTo(bound));
        }
        return List.copyOf(routes);
    }

    private void accept(Channel client, int route, RelayOptions options, TlsSetup serverSideTls, RelayContext context) {
        long id = ++lastConnectionId;
        ConnectionPair pair = new ConnectionPair(context, id, route, client, () -> pairs.remove(id));
        pairs.put(id, pair);
        ports.connections().add(client);
        pair.connect(dialer, () -> recovery.watch(route, context), options.clientSideTls(), serverSideTls);
    }

    /** Closes both sides of the connection, unless it is already closed. Any thread may call this. */
    public void cut(RelayedConnection connection) {
        try {
            thread().execute(() -> {
                ConnectionPair pair = pairs.get(connection.id());
                if (pair != null) {
                    pair.cut();
                }
            });
        } catch (RejectedExecutionException relayIsClosed) {
            // Closing the relay has closed every connection.
        }
    }

    /**
     * Stops accepting clients, and ends each connection after the replies that its server has already sent. It waits
     * two seconds at most for those replies. Do not call it after {@link #close}.
     */
    public void drain() {
        ports.stopAccepting();
        thread().execute(() -> List.copyOf(pairs.values()).forEach(ConnectionPair::stop));
        ports.awaitConnectionsClosed();
    }

    /** {@linkplain #drain Drains} the connections, and closes everything. */
    @Override
    public void close() {
        if (thread().isShuttingDown()) {
            return;
        }
        drain();
        ports.close();
    }
}
