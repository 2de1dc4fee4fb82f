package io.ticketing.server.relay;

import io.netty.channel.EventLoop;
import io.ticketing.server.net.Ports;
import java.io.IOException;
import java.util.List;
import java.util.function.LongSupplier;

/** Passes client connections one to one to a server or to the nodes of a cluster, on one thread. */
public final class Relay implements AutoCloseable {
    private final Ports ports = new Ports("ticketing-relay");
    private final LongSupplier nanoTime;

    /** Creates the relay's thread. No port is open until {@link #open} is called. */
    public Relay(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Returns the thread on which the listener and the gate run. */
    public EventLoop thread() {
        return ports.thread();
    }

    /** Opens the ports, and returns the routes with port 0 replaced by the actual ports. */
    public List<RelayRoute> open(RelayOptions options, RelayListener listener) throws IOException {
        return open(options, listener, (_, _) -> ReplyGate.PASS);
    }

    /** Opens the ports of a relay that injects faults. */
    public List<RelayRoute> open(RelayOptions options, RelayListener listener, ReplyGate gate) throws IOException {
        throw new IOException("The relay cannot pass connections yet.");
    }

    /** Closes both sides of the connection, unless it is already closed. Any thread may call this. */
    public void cut(RelayedConnection connection) {}

    @Override
    public void close() {
        ports.close();
    }
}
