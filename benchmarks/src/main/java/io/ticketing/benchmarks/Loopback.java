package io.ticketing.benchmarks;

import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Finds ports for other programs' servers, which cannot report a port that they chose themselves. */
public final class Loopback {
    private Loopback() {}

    public static HostPort freeAddress() throws IOException {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return new HostPort("127.0.0.1", free.getLocalPort());
        }
    }

    /** Waits until the address accepts connections. Returns false if the server exits before that. */
    public static boolean awaitListening(Process server, HostPort address) throws InterruptedException {
        while (!accepts(address)) {
            if (server.waitFor(50, TimeUnit.MILLISECONDS)) {
                return false;
            }
        }
        return true;
    }

    /** Throws if another server listens on one of the addresses, because a benchmark would then measure that one. */
    public static void checkFree(List<HostPort> addresses) throws IOException {
        for (HostPort address : addresses) {
            if (accepts(address)) {
                throw new IOException(address + " is in use. Is another benchmark running?");
            }
        }
    }

    public static boolean accepts(HostPort address) {
        try (Socket _ = new Socket(address.host(), address.port())) {
            return true;
        } catch (IOException refused) {
            return false;
        }
    }
}
