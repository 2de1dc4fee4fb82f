package io.ticketing.app.cli;

import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;

/** A hand-made tunnel on loopback. With several targets it is a load balancer that takes them in turn. */
final class Forwarder implements AutoCloseable {
    private final ServerSocket port = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"));
    private final List<HostPort> targets;

    Forwarder(List<HostPort> targets) throws IOException {
        this.targets = List.copyOf(targets);
        Thread.startVirtualThread(this::accept);
    }

    HostPort address() {
        return HostPort.DEFAULT.withPort(port.getLocalPort());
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
