package io.ticketing.app.system.interop;

import io.ticketing.app.operations.testing.Servers;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.Listener;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.config.TlsFiles;
import java.util.List;
import java.util.Optional;

/** A server in this process with one listener on a free port. */
final class SingleServer implements AutoCloseable {
    private final TicketingServer server;

    SingleServer(WireVersion wire, Optional<TlsFiles> tls) {
        ServerConfig plain = new ServerConfig(
                List.of(new Listener(wire, new HostPort("127.0.0.1", 0))),
                Optional.empty(),
                LockLimits.DEFAULT,
                ClientToken.NONE);
        server = Servers.start(tls.map(plain::withTls).orElse(plain));
    }

    HostPort address() {
        return server.addresses().getFirst().address();
    }

    @Override
    public void close() {
        server.close();
    }
}
