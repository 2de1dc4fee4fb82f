package io.ticketing.testing;

import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A TCP proxy on loopback whose connections a test can slow down, cut or reset. When either side ends its output, the
 * proxy delivers what that side has sent and closes both sides. This class is thread-safe.
 */
public final class FaultyProxy implements AutoCloseable {
    private final ServerSocket listening;
    private final Router router;
    private final Transfer toServer;
    private final Transfer toClient;
    private final List<Connection> connections = new ArrayList<>();
    private final CompletableFuture<Void> accepting;

    /** Chooses the server for a new client. It may talk to the client first, and throws to hang up. */
    interface Router {
        HostPort serverFor(Socket client) throws IOException;
    }

    private record Connection(List<Socket> ends, CompletableFuture<Void> forwarding) {}

    private FaultyProxy(int port, Router router, Transfer toServer, Transfer toClient) throws IOException {
        this.listening = new ServerSocket(port, 512, InetAddress.ofLiteral("127.0.0.1"));
        this.router = router;
        this.toServer = toServer;
        this.toClient = toClient;
        this.accepting = inBackground(this::acceptAll);
    }

    public static FaultyProxy to(HostPort server) throws IOException {
        return routed(_ -> server);
    }

    public static FaultyProxy to(HostPort server, Transfer toServer, Transfer toClient) throws IOException {
        return new FaultyProxy(0, _ -> server, toServer, toClient);
    }

    /** Listens on this port. With several servers, the proxy is a load balancer that takes them in turn. */
    public static FaultyProxy onPort(int port, List<HostPort> servers) throws IOException {
        List<HostPort> all = List.copyOf(servers);
        AtomicInteger turn = new AtomicInteger();
        return new FaultyProxy(port, _ -> all.get(turn.getAndIncrement() % all.size()), Transfer.PLAIN, Transfer.PLAIN);
    }

    static FaultyProxy routed(Router router) throws IOException {
        return new FaultyProxy(0, router, Transfer.PLAIN, Transfer.PLAIN);
    }

    /** Returns the address to connect to instead of the server's. */
    public HostPort address() {
        return new HostPort("127.0.0.1", listening.getLocalPort());
    }

    /** Closes both ends of all connections, as when a process exits. New connections are forwarded again. */
    public void cut() {
        end(openConnections());
    }

    /** Resets both ends of all connections, so that no further byte is accepted from either side. */
    public void reset() {
        List<Connection> open = openConnections();
        // All sockets are prepared first, because closing one makes its thread close the other end.
        open.forEach(connection -> connection.ends().forEach(FaultyProxy::resetOnClose));
        end(open);
    }

    @Override
    public void close() throws IOException {
        listening.close();
        accepting.join();
        cut();
    }

    private void acceptAll() {
        try {
            while (true) {
                open(listening.accept());
            }
        } catch (IOException closed) {
            // The proxy was closed.
        }
    }

    /** The lock keeps a cut from missing a connection that already carries bytes. */
    private synchronized void open(Socket client) {
        Socket server = new Socket();
        connections.add(new Connection(List.of(client, server), inBackground(() -> forward(client, server))));
    }

    private synchronized List<Connection> openConnections() {
        connections.removeIf(connection -> connection.forwarding().isDone());
        return List.copyOf(connections);
    }

    private void forward(Socket client, Socket server) {
        try (client;
                server) {
            HostPort target = router.serverFor(client);
            server.connect(new InetSocketAddress(target.host(), target.port()));
            CompletableFuture<Void> replies = inBackground(() -> carry(toClient, server, client));
            carry(toServer, client, server);
            replies.join();
        } catch (IOException down) {
            // The client sees a closed connection, as it does with a real tunnel.
        }
    }

    private static void carry(Transfer transfer, Socket from, Socket to) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            transfer.carry(from.getInputStream(), to.getOutputStream());
        } catch (IOException | InterruptedException ended) {
            // Closing both sockets passes the end on.
        }
    }

    private static void resetOnClose(Socket socket) {
        try {
            socket.setSoLinger(true, 0);
        } catch (SocketException closed) {
            // This connection has just ended by itself.
        }
    }

    /** Waits for the threads too, because a socket is only released when the thread that reads it has woken up. */
    private static void end(List<Connection> open) {
        try {
            for (Connection connection : open) {
                for (Socket socket : connection.ends()) {
                    socket.close();
                }
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        open.forEach(connection -> connection.forwarding().join());
    }

    private static CompletableFuture<Void> inBackground(Runnable work) {
        return CompletableFuture.runAsync(work, Thread::startVirtualThread);
    }
}
