package io.ticketing.app.cli.testing;

import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;

/** A hand-made tunnel on loopback. With several targets it is a load balancer that takes them in turn. */
public final class Forwarder implements AutoCloseable {
    private final ServerSocket port;
    private final List<HostPort> targets;

    public Forwarder(HostPort address, List<HostPort> targets) throws IOException {
        this.port = new ServerSocket(address.port(), 50, InetAddress.ofLiteral(address.host()));
        this.targets = List.copyOf(targets);
        Thread.startVirtualThread(this::accept);
    }

    private void accept() {
        try {
            for (int turn = 0; !port.isClosed(); turn++) {
                Socket near = port.accept();
                HostPort target = targets.get(turn % targets.size());
                Thread.startVirtualThread(() -> forward(near, target));
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    private static void forward(Socket near, HostPort target) {
        try (near;
                Socket far = new Socket(target.host(), target.port())) {
            Thread.startVirtualThread(() -> copy(near, far));
            copy(far, near);
        } catch (IOException down) {
            // The client sees a closed connection, as it does with a real tunnel.
        }
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException ended) {
            // Closing the other socket passes the end on.
        }
    }

    @Override
    public void close() throws IOException {
        port.close();
    }
}
