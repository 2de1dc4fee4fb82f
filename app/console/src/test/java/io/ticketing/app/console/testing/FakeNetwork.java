package io.ticketing.app.console.testing;

import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.app.operations.connection.Network;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.support.doctor.PortPairing;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ConnectionState;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.client.WireTap;
import io.ticketing.observer.ObserverSession;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.observer.SnapshotProgress;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.WireVersion;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A fake server or cluster. It sends the signals that a test
 * scripts, and records the requests that it receives.
 */
public final class FakeNetwork implements Network {
    public final List<Target> targets = new CopyOnWriteArrayList<>();
    public final List<AcquireRequest> acquires = new CopyOnWriteArrayList<>();
    public final List<ReleaseRequest> releases = new CopyOnWriteArrayList<>();
    public final List<ObserverSubscription> subscriptions = new CopyOnWriteArrayList<>();
    public volatile AcquireOutcome acquireOutcome = new AcquireOutcome.TimedOut();

    /** While this is false, an acquire waits until its client is closed. */
    public volatile boolean answersAcquires = true;

    public final List<CompletableFuture<AcquireOutcome>> unanswered = new CopyOnWriteArrayList<>();
    public volatile ReleaseOutcome releaseOutcome = new ReleaseOutcome.Released();
    public final Map<HostPort, ObserverSubscription> asked = new ConcurrentHashMap<>();
    public volatile List<HostPort> clientAddresses = List.of();
    public volatile Function<HostPort, Welcome> welcomes = _ ->
            Welcome.newBuilder().setServerId("fake").setServerVersion("0.1.0").build();

    /** Whether the fake server's client port and observer port belong together. */
    public volatile PortPairing.Verdict ports = PortPairing.Verdict.SAME;

    /** If this field is set, all calls are delegated to the real network in it. */
    public volatile @Nullable Network real;

    /** Reports the progress of a snapshot to the newest session. */
    public volatile Consumer<SnapshotProgress> progress = _ -> {};

    private final Map<HostPort, Consumer<Signal>> sessions = new ConcurrentHashMap<>();

    @Override
    public TicketingClient client(Target target, List<HostPort> addresses, Consumer<ConnectionState> connection) {
        if (real != null) {
            return real.client(target, addresses, connection);
        }
        targets.add(target);
        clientAddresses = addresses;
        connection.accept(new ConnectionState.Connected(addresses.getFirst(), WireVersion.V0_3, System.nanoTime()));
        return new FakeClient(target);
    }

    @Override
    public TicketingClient clientOfNode(Target target, HostPort node, Consumer<ConnectionState> connection) {
        return real == null ? new FakeClient(target) : real.clientOfNode(target, node, connection);
    }

    @Override
    public ObserverSession observe(
            Target target,
            HostPort node,
            ObserverSubscription subscription,
            Consumer<Signal> listener,
            Consumer<SnapshotProgress> progress) {
        if (real != null) {
            // Drop the notifications that the server fell silent or resumed, so that a busy test machine does not look
            // like a silent server.
            return real.observe(
                    target,
                    node,
                    subscription,
                    signal -> {
                        if (!(signal instanceof Signal.Silent || signal instanceof Signal.Heard)) {
                            listener.accept(signal);
                        }
                    },
                    progress);
        }
        sessions.put(node, listener);
        this.progress = progress;
        listener.accept(new Signal.Connected(node, welcomes.apply(node)));
        // Do this last, because tests wait for the subscription and then send data at once.
        subscriptions.add(subscription);
        asked.put(node, subscription);
        return new ObserverSession() {
            @Override
            public void subscribe(ObserverSubscription next) {
                subscriptions.add(next);
                asked.put(node, next);
            }

            @Override
            public void close() {
                sessions.remove(node, listener);
            }
        };
    }

    /**
     * Returns the console's latest subscription at the node with the given observer address, or a
     * subscription without keys and events if there has been none.
     */
    public ObserverSubscription asked(HostPort node) {
        return asked.getOrDefault(node, ObserverSubscription.figuresOnly(0));
    }

    /** Sends a signal from the only server to the console. */
    public void send(Signal signal) {
        sessions.values().forEach(session -> session.accept(signal));
    }

    /**
     * Sends a signal from the node at the given observer address. The signal is
     * dropped if the console is not connected to that node.
     */
    public void send(HostPort node, Signal signal) {
        sessions.getOrDefault(node, _ -> {}).accept(signal);
    }

    PortPairing.Verdict checkPorts(Target target, Endpoint endpoint) throws InterruptedException {
        return real == null || targets.stream().anyMatch(target::isSameServerAs)
                ? ports
                : PortPairing.of(target, Optional.empty()).check(endpoint);
    }

    public void snapshot(ReportedKey... keys) {
        send(new Signal.Snapshot(List.of(keys), keys.length, System.nanoTime()));
    }

    public void change(ReportedKey... keys) {
        send(new Signal.Delta(List.of(keys), List.of(), keys.length, 1, System.nanoTime()));
    }

    public void drop(String key) {
        send(new Signal.Delta(List.of(), List.of(Key.of(key)), 0, 1, System.nanoTime()));
    }

    public void script(ReportedEvent... events) {
        send(new Signal.Events(List.of(events), 0));
    }

    public void sendStatistics(int connections, long changes) {
        send(new Signal.Figures(
                NodeFigures.newBuilder()
                        .setConnections(connections)
                        .setWaiters(3)
                        .setHeld(3)
                        .setChanges(changes)
                        .build(),
                System.nanoTime()));
        send(new Signal.RoundTrip(420_000, 12));
    }

    /** Answers at once with the outcome that the test has set. */
    @SuppressWarnings("AnnotateFormatMethod") // The last value is not a format argument.
    private final class FakeClient implements TicketingClient {
        private final Target target;
        private final CompletableFuture<AcquireOutcome> waiting = new CompletableFuture<>();

        FakeClient(Target target) {
            this.target = target;
        }

        @Override
        public CompletableFuture<AcquireOutcome> acquire(AcquireRequest request, WireTap tap) {
            acquires.add(request);
            String key = request.keys().first().text() + "\n";
            tap.sent(bytes("41%04x%04x%016x", request.waitSeconds(), request.leaseSeconds(), request.owner(), key));
            if (!answersAcquires) {
                unanswered.add(waiting);
                return waiting;
            }
            if (acquireOutcome instanceof AcquireOutcome.Granted(long token)) {
                tap.received(bytes("41%016x%016x", token, request.owner(), key));
            }
            return CompletableFuture.completedFuture(acquireOutcome);
        }

        @Override
        public CompletableFuture<ReleaseOutcome> release(ReleaseRequest request, WireTap tap) {
            releases.add(request);
            tap.sent(bytes(
                    "52%016x", request.fencingToken(), request.keys().first().text() + "\n"));
            return CompletableFuture.completedFuture(releaseOutcome);
        }

        /**
         * Returns a frame that consists of the values formatted with the hex pattern, followed by the last value as
         * text.
         */
        private static byte[] bytes(String hexPattern, Object... values) {
            String text = (String) values[values.length - 1];
            String hex = String.format(hexPattern, values);
            return HexFormat.of().parseHex(hex + HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8)));
        }

        @Override
        public ConnectionState connection() {
            return new ConnectionState.Connected(target.client(), WireVersion.V0_3, 0);
        }

        @Override
        public void close() {
            waiting.complete(new AcquireOutcome.TimedOut());
        }
    }
}
