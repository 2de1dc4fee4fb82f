package io.ticketing.app.operations.testing;

import static org.awaitility.Awaitility.await;

import io.ticketing.client.ClientOptions;
import io.ticketing.client.ConnectionState;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.StartOutcome;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.loop.Clocks;
import java.security.SecureRandom;

/** Starts real servers for tests, which must close them. A failed start throws with its reason. */
public final class Servers {
    private Servers() {}

    /** Starts a server on free loopback ports. */
    public static TicketingServer start() {
        return start(ServerConfig.sandbox());
    }

    public static TicketingServer start(ServerConfig config) {
        return start(config, Clocks.system());
    }

    public static TicketingServer start(ServerConfig config, Clocks clocks) {
        return switch (TicketingServer.start(config, clocks, new SecureRandom())) {
            case StartOutcome.Started(TicketingServer server) -> server;
            case StartOutcome.Failed(String problem, boolean _) -> throw new AssertionError(problem);
        };
    }

    /** Returns a client that is connected to the server's first port. */
    public static NettyTicketingClient client(TicketingServer server) {
        return client(server.addresses().getFirst().address());
    }

    /**
     * Returns a client once it is connected, because a request without a wait allows only two seconds for connecting.
     */
    public static NettyTicketingClient client(HostPort address) {
        NettyTicketingClient client = NettyTicketingClient.open(ClientOptions.to(address));
        await().until(() -> client.connection() instanceof ConnectionState.Connected);
        return client;
    }
}
