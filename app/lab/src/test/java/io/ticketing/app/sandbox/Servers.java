package io.ticketing.app.sandbox;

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

/** Real servers for tests, which close them. A start that fails is told with its reason. */
public final class Servers {
    private Servers() {}

    /** On free ports of loopback. */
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

    /** A connected client of its first port. */
    public static NettyTicketingClient client(TicketingServer server) {
        return client(server.addresses().getFirst().address());
    }

    /** Connected, since a request without a wait gives a connection only two seconds to come about. */
    public static NettyTicketingClient client(HostPort address) {
        NettyTicketingClient client = NettyTicketingClient.open(ClientOptions.to(address));
        await().until(() -> client.connection() instanceof ConnectionState.Connected);
        return client;
    }
}
