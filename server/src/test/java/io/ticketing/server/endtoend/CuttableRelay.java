package io.ticketing.server.endtoend;

import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;

/** A TCP relay whose connections the test can cut. New connections are relayed again afterwards. */
public final class CuttableRelay implements AutoCloseable {
    private final ServerSocket listening;
    private final HostPort target;
    private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();
    private final Queue<Thread> passing = new ConcurrentLinkedQueue<>();
    private volatile long nanosAByte;

    /** Starts a relay to this server on a free port. */
    public CuttableRelay(HostPort target) throws IOException {
        this.target = target;
        this.listening = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(this::acceptAll);
    }

    /** Returns the address to connect to instead of the server's. */
    public HostPort address() {
        return new HostPort("127.0.0.1", listening.getLocalPort());
    }

    /** Limits the throughput of each connection in each direction. */
    public void limitTo(int bytesPerSecond) {
        nanosAByte = 1_000_000_000L / bytesPerSecond;
    }

    private void acceptAll() {
        try {
            while (true) {
                join(listening.accept());
            }
        } catch (IOException closed) {
            cut();
        }
    }

    private synchronized void join(Socket peer) throws IOException {
        Socket server;
        try {
            server = new Socket(target.host(), target.port());
        } catch (ConnectException down) {
            peer.close();
            return;
        }
        peer.setTcpNoDelay(true);
        server.setTcpNoDelay(true);
        sockets.add(peer);
        sockets.add(server);
        passing.add(Thread.ofVirtual().start(() -> pass(peer, server)));
        passing.add(Thread.ofVirtual().start(() -> pass(server, peer)));
    }

    private void pass(Socket from, Socket to) {
        try (from;
                to) {
            InputStream in = from.getInputStream();
            byte[] bytes = new byte[32_768];
            for (int count = in.read(bytes); count >= 0; count = in.read(bytes)) {
                LockSupport.parkNanos(count * nanosAByte);
                to.getOutputStream().write(bytes, 0, count);
            }
        } catch (IOException cut) {
            // The connection was cut.
        }
    }

    /** Closes both ends of all connections, as when a process exits. */
    public void cut() {
        end(_ -> {});
    }

    /** Resets both ends of all connections, so that no further byte is accepted from either side. */
    public void reset() {
        end(socket -> socket.setSoLinger(true, 0));
    }

    /**
     * Closes all sockets and waits for the relay threads. All sockets are prepared before any is closed, because
     * closing one makes its thread close the other half.
     */
    private synchronized void end(Preparation preparation) {
        try {
            sockets.removeIf(Socket::isClosed);
            for (Socket socket : sockets) {
                preparation.of(socket);
            }
            for (Socket socket = sockets.poll(); socket != null; socket = sockets.poll()) {
                socket.close();
            }
            for (Thread thread = passing.poll(); thread != null; thread = passing.poll()) {
                thread.join();
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
    }

    private interface Preparation {
        void of(Socket socket) throws IOException;
    }

    @Override
    public void close() throws IOException {
        listening.close();
        cut();
    }
}
