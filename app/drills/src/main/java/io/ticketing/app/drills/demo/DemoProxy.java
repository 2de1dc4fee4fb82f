package io.ticketing.app.drills.demo;

import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A TCP proxy on loopback that connects to a server from a chosen source address. It lets the demo's clients appear as
 * different machines, and it can fail as a proxy or a tunnel does. This class is thread-safe.
 */
final class DemoProxy implements AutoCloseable {
    private static final int BUFFER_BYTES = 8_192;

    private final ServerSocket port = new ServerSocket();
    private final HostPort server;
    private final String source;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean losesNextReply = new AtomicBoolean();

    /**
     * Opens the proxy on a free port.
     *
     * @param source an address in 127/8; if the system lacks it, as macOS does, connections come from 127.0.0.1
     */
    DemoProxy(HostPort server, String source) throws IOException {
        this.server = server;
        this.source = isOfThisMachine(source) ? source : HostPort.DEFAULT.host();
        port.bind(new InetSocketAddress(HostPort.DEFAULT.host(), 0));
        Thread.startVirtualThread(this::accept);
    }

    private static boolean isOfThisMachine(String address) {
        try (Socket probe = new Socket()) {
            probe.bind(new InetSocketAddress(address, 0));
            return true;
        } catch (IOException unknown) {
            return false;
        }
    }

    HostPort address() {
        return HostPort.DEFAULT.withPort(port.getLocalPort());
    }

    /** Drops the server's next reply and breaks that connection. Later connections work again. */
    void loseNextReply() {
        losesNextReply.set(true);
    }

    private void accept() {
        try {
            while (true) {
                Socket client = port.accept();
                Thread.startVirtualThread(() -> serve(client));
            }
        } catch (IOException closed) {
            // The proxy was closed.
        }
    }

    private void serve(Socket client) {
        sockets.add(client);
        try (client;
                Socket upstream = new Socket(server.host(), server.port(), InetAddress.getByName(source), 0)) {
            client.setTcpNoDelay(true);
            upstream.setTcpNoDelay(true);
            if (!port.isClosed()) {
                Thread.startVirtualThread(() -> passRequests(client, upstream));
                passReplies(upstream, client);
            }
        } catch (IOException ended) {
            // One side has disconnected. The other side notices when its socket is closed.
        } finally {
            sockets.remove(client);
        }
    }

    private static void passRequests(Socket client, Socket upstream) {
        try (upstream) {
            client.getInputStream().transferTo(upstream.getOutputStream());
        } catch (IOException ended) {
            // Closing the upstream socket ends the other direction too.
        }
    }

    private void passReplies(Socket upstream, Socket client) throws IOException {
        InputStream replies = upstream.getInputStream();
        byte[] buffer = new byte[BUFFER_BYTES];
        for (int count = replies.read(buffer); count > 0; count = replies.read(buffer)) {
            boolean isKeepAlive = count == 1 && buffer[0] == '\n';
            if (!isKeepAlive && losesNextReply.getAndSet(false)) {
                return;
            }
            client.getOutputStream().write(buffer, 0, count);
        }
    }

    /** Closes the port and breaks all connections. */
    @Override
    public void close() throws IOException {
        port.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
