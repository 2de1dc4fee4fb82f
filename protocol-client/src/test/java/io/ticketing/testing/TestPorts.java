package io.ticketing.testing;

import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Provides loopback ports that stay reserved for a test even while nothing listens on them. They are below the
 * ephemeral range, in a block that this process reserves against other test runs by listening on the port before it.
 * This class is thread-safe.
 */
public final class TestPorts {
    /** The number of ports in the block, starting at {@link #first()}. */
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
                // Another test run has reserved this block.
            }
        }
        throw new IllegalStateException("No block of ports is free from " + LOWEST + " to " + HIGHEST + ".");
    }

    /** Returns the lowest port of the block. */
    public static int first() {
        return RESERVATION.getLocalPort() + 1;
    }

    /** Returns the next free port. A port is reused only after all others have had their turn. */
    public static HostPort next() {
        for (int i = 0; i < COUNT; i++) {
            int port = first() + GIVEN.getAndIncrement() % COUNT;
            if (isFree(port)) {
                return new HostPort("127.0.0.1", port);
            }
        }
        throw new IllegalStateException("None of the " + COUNT + " ports from " + first() + " on is free.");
    }

    /** Returns whether a server could listen on this port now. */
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
