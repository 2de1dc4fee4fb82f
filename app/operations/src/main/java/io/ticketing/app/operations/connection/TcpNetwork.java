package io.ticketing.app.operations.connection;

import io.ticketing.app.operations.connection.tunnel.SharedTunnel;
import io.ticketing.app.operations.connection.tunnel.TunnelPrompts;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ClientOptions;
import io.ticketing.client.ConnectionState;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.client.WireTap;
import io.ticketing.observer.ObserverSession;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.Signal;
import io.ticketing.observer.SnapshotProgress;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Opens real connections over TCP, through the tunnel of their target. A tunnel stays open as long as any connection
 * uses it.
 *
 * @param identity the cluster fingerprint for targets that have none of their own
 * @param prompts asks the questions of the tunnels
 */
public record TcpNetwork(Optional<IdentityFingerprint> identity, TunnelPrompts prompts) implements Network {
    /** Creates a network whose tunnels cannot ask questions. */
    public TcpNetwork(Optional<IdentityFingerprint> identity) {
        this(identity, TunnelPrompts.NONE);
    }

    @Override
    public TicketingClient client(Target target, List<HostPort> addresses, Consumer<ConnectionState> connection) {
        return open(target, target.clientOptions().withAddresses(addresses), connection);
    }

    @Override
    public TicketingClient clientOfNode(Target target, HostPort node, Consumer<ConnectionState> connection) {
        return open(target, target.clientOptions().withAddresses(List.of(node)).withoutRetry(), connection);
    }

    private TicketingClient open(Target target, ClientOptions basics, Consumer<ConnectionState> connection) {
        ClientOptions options = basics.withIdentity(target.identityOr(identity)).withOnConnection(connection);
        SharedTunnel tunnel = SharedTunnel.open(target.tunnel(), prompts);
        return new TunnelledClient(NettyTicketingClient.open(options, tunnel.clientRoute()), tunnel);
    }

    @Override
    public ObserverSession observe(
            Target target,
            HostPort node,
            ObserverSubscription subscription,
            Consumer<Signal> signals,
            Consumer<SnapshotProgress> progress) {
        return new TunnelledSession(
                SharedTunnel.open(target.tunnel(), prompts),
                target.observerOptions(node, "ticketing console"),
                subscription,
                signals,
                progress);
    }

    private record TunnelledClient(TicketingClient client, SharedTunnel tunnel) implements TicketingClient {
        @Override
        public CompletableFuture<AcquireOutcome> acquire(AcquireRequest request, WireTap tap) {
            return client.acquire(request, tap);
        }

        @Override
        public CompletableFuture<ReleaseOutcome> release(ReleaseRequest request, WireTap tap) {
            return client.release(request, tap);
        }

        @Override
        public ConnectionState connection() {
            return client.connection();
        }

        @Override
        public void close() {
            try (tunnel) {
                client.close();
            }
        }
    }
}
