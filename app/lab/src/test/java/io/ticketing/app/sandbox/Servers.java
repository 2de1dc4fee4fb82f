package io.ticketing.app.sandbox;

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
            case StartOutcome.Failed(String problem) -> throw new AssertionError(problem);
        };
    }
}
