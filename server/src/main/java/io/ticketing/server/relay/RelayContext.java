package io.ticketing.server.relay;

import io.ticketing.observer.proto.ConnectionRefusal;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.net.RateLimitedLog;
import io.ticketing.server.net.Seats;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** What all connections of a relay share. Use it only on the relay's thread. */
record RelayContext(
        LongSupplier nanoTime,
        RelayListener listener,
        @Nullable ReplyGate gate,
        LeaderRoutes nodes,
        RequestBudget budget,
        Seats seats,
        RateLimitedLog log) {

    void reportRefusal(int route, HostPort client, ConnectionRefusal reason) {
        listener.refused(nodes.route(route).node(), client, reason, nanoTime.getAsLong());
    }
}
