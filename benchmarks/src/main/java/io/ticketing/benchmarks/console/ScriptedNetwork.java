package io.ticketing.benchmarks.console;

import io.ticketing.app.operations.connection.Network;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ConnectionState;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.client.WireTap;
import io.ticketing.observer.ObserverSession;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.Signal;
import io.ticketing.observer.SnapshotProgress;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Stands in for one server, so that a benchmark can feed the console without the cost of sockets. */
final class ScriptedNetwork implements Network {
    private final CompletableFuture<Consumer<Signal>> console = new CompletableFuture<>();

    /** Waits until the console has connected, and sends it the signal. */
    void send(Signal signal) {
        console.join().accept(signal);
    }

    @Override
    public ObserverSession observe(
            Target target,
            HostPort node,
            ObserverSubscription subscription,
            Consumer<Signal> signals,
            Consumer<SnapshotProgress> progress) {
        signals.accept(new Signal.Connected(
                node, Welcome.newBuilder().setServerId("bench").build()));
        console.complete(signals);
        return new ObserverSession() {
            @Override
            public void subscribe(ObserverSubscription next) {}

            @Override
            public void close() {}
        };
    }

    @Override
    public TicketingClient client(Target target, List<HostPort> addresses, Consumer<ConnectionState> connection) {
        return new SilentClient(new ConnectionState.Connected(target.client(), WireVersion.V0_3, System.nanoTime()));
    }

    private record SilentClient(ConnectionState connection) implements TicketingClient {
        @Override
        public CompletableFuture<AcquireOutcome> acquire(AcquireRequest request, WireTap tap) {
            return new CompletableFuture<>();
        }

        @Override
        public CompletableFuture<ReleaseOutcome> release(ReleaseRequest request, WireTap tap) {
            return new CompletableFuture<>();
        }

        @Override
        public void close() {}
    }
}
