package io.ticketing.testing;

import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Ports of loopback that stay a test's own while nothing listens on them. They lie below those that the system hands out, in a
 * block that this process reserves against other test runs by holding the port before it. Thread-safe.
 */
public final class TestPorts {
    /** How many there are from {@link #first()} on. */
    public static final int COUNT = 499;

    private static final int LOWEST = 12_000;
    private static final int HIGHEST = 32_000;
    private static final ServerSocket RESERVATION = reserve();
    private static final AtomicInteger GIVEN = new AtomicInteger();

    private TestPorts() {}

    private static ServerSocket reserve() {
        for (int port = LOWEST; port < HIGHEST; port += COUNT + 1) {
            try {
                return listenOn(port);
            } catch (IOException taken) {
                // Another run has this block.
            }
        }
        throw new IllegalStateException("No block of ports is free from " + LOWEST + " to " + HIGHEST + ".");
    }

    /** The lowest of the block. */
    public static int first() {
        return RESERVATION.getLocalPort() + 1;
    }

    /** The next that nobody listens on; it comes again only after all others. */
    public static HostPort next() {
        for (int i = 0; i < COUNT; i++) {
            int port = first() + GIVEN.getAndIncrement() % COUNT;
            if (isFree(port)) {
                return new HostPort("127.0.0.1", port);
            }
        }
        throw new IllegalStateException("None of the " + COUNT + " ports from " + first() + " on is free.");
    }

    /** Whether a server could listen there now. */
    public static boolean isFree(int port) {
        try (ServerSocket _ = listenOn(port)) {
            return true;
        } catch (IOException taken) {
            return false;
        }
    }

    private static ServerSocket listenOn(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }
}
