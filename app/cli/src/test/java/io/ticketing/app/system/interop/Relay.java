package io.ticketing.app.system.interop;

import io.ticketing.protocol.HostPort;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** A TCP proxy on loopback that lets a test control how the bytes between clients and a server are forwarded. */
final class Relay implements AutoCloseable {
    private final ServerSocket listening = new ServerSocket(0, 512, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    /** Forwards one direction of a connection until it is closed. */
    interface Direction {
        void carry(InputStream from, OutputStream to) throws IOException;
    }

    Relay(HostPort target, Direction toServer, Direction toClient) throws IOException {
        var _ = threads.submit(() -> {
            while (true) {
                Socket client = listening.accept();
                Socket server = new Socket(target.host(), target.port());
                threads.execute(() -> carry(toServer, client, server));
                threads.execute(() -> carry(toClient, server, client));
            }
        });
    }

    /** Delays every byte by this latency, without limiting the throughput. */
    static Direction delayed(long millis) {
        return (from, to) -> {
            try (ScheduledExecutorService later = Executors.newSingleThreadScheduledExecutor(
                    Thread.ofVirtual().factory())) {
                byte[] buffer = new byte[4_096];
                for (int count = from.read(buffer); count >= 0; count = from.read(buffer)) {
                    byte[] bytes = Arrays.copyOf(buffer, count);
                    var _ = later.schedule(
                            () -> new ByteArrayInputStream(bytes).transferTo(to), millis, TimeUnit.MILLISECONDS);
                }
            }
        };
    }

    private static void carry(Direction direction, Socket from, Socket to) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            direction.carry(from.getInputStream(), to.getOutputStream());
        } catch (IOException closed) {
            // One side has disconnected, and both sockets are now closed.
        }
    }

    String address() {
        return "127.0.0.1:" + listening.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        listening.close();
        threads.shutdownNow();
    }
}
