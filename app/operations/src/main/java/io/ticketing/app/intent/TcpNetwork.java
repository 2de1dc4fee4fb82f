package io.ticketing.app.intent;

import io.ticketing.app.state.Target;
import io.ticketing.client.ConnectionState;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.client.TicketingClient;
import io.ticketing.observer.ObserverClient;
import io.ticketing.observer.ObserverSession;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.Signal;
import io.ticketing.observer.SnapshotProgress;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Opens real connections over TCP.
 *
 * @param identity the cluster fingerprint that clients are configured with, if any
 */
public record TcpNetwork(Optional<IdentityFingerprint> identity) implements Network {
    @Override
    public TicketingClient client(Target target, List<HostPort> addresses, Consumer<ConnectionState> connection) {
        return NettyTicketingClient.open(target.clientOptions()
                .withAddresses(addresses)
                .withIdentity(identity)
                .withOnConnection(connection));
    }

    @Override
    public ObserverSession observe(
            Target target,
            HostPort node,
            ObserverSubscription subscription,
            Consumer<Signal> signals,
            Consumer<SnapshotProgress> progress) {
        return ObserverClient.start(target.observerOptions(node, "ticketing console"), subscription, signals, progress);
    }
}
