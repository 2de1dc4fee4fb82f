package io.ticketing.server.observer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedKey;
import io.ticketing.observer.ObserverClient;
import io.ticketing.observer.ObserverOptions;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.ObserverToken;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.StartOutcome;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.KeyView;
import io.ticketing.server.lock.Requester;
import io.ticketing.server.loop.AbstractLockLoop;
import io.ticketing.server.loop.ConnectionInfo;
import io.ticketing.server.loop.NotServed;
import io.ticketing.server.loop.ReplySink;
import io.ticketing.testing.FaultyProxy;
import io.ticketing.tls.ClientTls;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a server and an observer over a real connection, while simulated clients acquire and release at random. */
class BothEndsTest {
    private static final ObserverToken TOKEN = ObserverToken.of("look");
    private static final long SECOND = 1_000_000_000L;

    private TicketingServer server;

    @BeforeEach
    void start() {
        server = ((StartOutcome.Started)
                        TicketingServer.start(ServerConfig.sandbox().withObserverToken(TOKEN)))
                .server();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void whatTheObserverShowsIsTheTable(long seed) {
        try (ObservedState state = new ObservedState(observerAddress(), TOKEN)) {
            await().until(state::isConnected);
            RandomClients clients = onLoop(loop -> new RandomClients(loop, seed));
            for (int i = 0; i < 40; i++) {
                onLoop(_ -> clients.act(200));
            }

            await().untilAsserted(() -> assertThat(state.table()).isEqualTo(table()));
            await().untilAsserted(() -> assertThat(state.eventsSeenOrMissed()).isEqualTo(state.lastSequence()));
        }
    }

    @Test
    void afterACutAllIsShownAgainAndNoEventIsLostWithoutBeingCounted() throws IOException {
        try (FaultyProxy proxy = FaultyProxy.to(observerAddress());
                ObservedState state = new ObservedState(proxy.address(), TOKEN)) {
            RandomClients clients = onLoop(loop -> new RandomClients(loop, 7));
            for (int cuts = 0; cuts < 3; cuts++) {
                await().until(state::isConnected);
                int snapshots = state.snapshots();
                onLoop(_ -> clients.act(1_000));
                proxy.cut();
                onLoop(_ -> clients.act(1_000));
                await().until(() -> state.snapshots() > snapshots);
            }

            await().untilAsserted(() -> assertThat(state.table()).isEqualTo(table()));
            await().untilAsserted(() -> assertThat(state.eventsSeenOrMissed()).isEqualTo(state.lastSequence()));
            assertThat(state.missed()).isZero();
        }
    }

    @Test
    void overwrittenEventsAreCountedExactlyAsMissed() {
        try (ObservedState state = new ObservedState(observerAddress(), TOKEN)) {
            await().until(state::isConnected);
            // Run everything in one task, so that the ring buffer of events is overwritten before it can be sent. The
            // observer gets early events only if the server was already about to read them.
            long grants = onLoop(loop -> new RandomClients(loop, 1).acquireAndRelease(Key.of("busy"), 30_000));
            await().untilAsserted(() -> assertThat(state.lastSequence()).isEqualTo(4 * grants));

            assertThat(state.eventsSeenOrMissed()).isEqualTo(4 * grants);
            assertThat(state.missed()).isBetween(1L, 4 * grants - ObserverHub.RING_EVENTS);
            assertThat(state.grants()).isGreaterThanOrEqualTo(ObserverHub.RING_EVENTS / 4);
        }
    }

    @Test
    void aWrongTokenIsRefusedWithWhatToDo() {
        try (ObservedState state = new ObservedState(observerAddress(), ObserverToken.of("guess"))) {
            await().untilAsserted(() -> assertThat(state.refusal()).contains("ask the server's operator"));
        }
    }

    @Test
    void aStoppingServerNotifiesItsObservers() {
        try (ObservedState state = new ObservedState(observerAddress(), TOKEN)) {
            await().until(state::isConnected);
            server.close();
            await().untilAsserted(() -> assertThat(state.lossReasons()).startsWith("The server is stopping."));
        }
    }

    private HostPort observerAddress() {
        return server.observerAddress().orElseThrow();
    }

    private <T> T onLoop(Function<AbstractLockLoop, T> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        server.loop().execute(() -> result.complete(task.apply(server.loop())));
        return result.join();
    }

    private Map<Key, String> table() {
        return onLoop(loop -> {
            Map<Key, String> table = new TreeMap<>();
            loop.state().keys().stream()
                    .map(loop.state()::view)
                    .map(Optional::orElseThrow)
                    .forEach(view -> table.put(view.key(), text(view, loop.nowNanos())));
            return table;
        });
    }

    private static String text(KeyView view, long nowNanos) {
        KeyView.HolderView holder = view.holder();
        return holder == null
                ? text(ObservedKey.Holding.FREE, 0, 0, view.waiters())
                : text(
                        view.isExpired(nowNanos) ? ObservedKey.Holding.EXPIRED : ObservedKey.Holding.HELD,
                        holder.fencingToken(),
                        holder.owner(),
                        view.waiters());
    }

    private static String text(ObservedKey.Holding holding, long token, long owner, int waiters) {
        return "%s token %d owner %d waiters %d".formatted(holding, token, owner, waiters);
    }

    /**
     * Simulates clients by calling the lock table directly, without sockets. Use it only on the lock table's thread.
     */
    private static final class RandomClients implements ReplySink {
        @Override
        public void notServed(Requester requester, boolean isAcquire, NotServed why) {}

        @Override
        public void leaderChanged(int slot) {}

        private final AbstractLockLoop loop;
        private final Random random;
        private final List<Effect.Granted> grants = new ArrayList<>();
        private ConnectionInfo connection;
        private long requests;

        RandomClients(AbstractLockLoop loop, long seed) {
            this.loop = loop;
            this.random = new Random(seed);
            this.connection = connect();
        }

        private ConnectionInfo connect() {
            return loop.connect(new HostPort("10.0.0.1", 4_000), WireVersion.V0_3, this);
        }

        int act(int times) {
            for (int i = 0; i < times; i++) {
                act();
            }
            return times;
        }

        private void act() {
            if (random.nextInt(200) == 0) {
                loop.disconnect(connection);
                connection = connect();
            }
            if (random.nextInt(3) == 0 && !grants.isEmpty()) {
                release(grants.remove(random.nextInt(grants.size())));
            } else {
                acquire(random.nextInt(5) == 0 ? KeySet.of(key(), Key.of("shared")) : KeySet.of(key()));
            }
        }

        private Key key() {
            return Key.of("key-" + random.nextInt(50));
        }

        private void acquire(KeySet keys) {
            long leaseNanos = random.nextInt(10) == 0 ? SECOND / 5 : 60 * SECOND;
            loop.apply(new Command.Acquire(requester(), keys, ++requests, random.nextInt(3) * SECOND, leaseNanos));
        }

        private void release(Effect.Granted granted) {
            loop.apply(new Command.Release(requester(), granted.keys(), granted.fencingToken()));
        }

        long acquireAndRelease(Key key, int times) {
            for (int i = 0; i < times; i++) {
                loop.apply(new Command.Acquire(requester(), KeySet.of(key), 1, 0, 60 * SECOND));
                release(grants.removeLast());
            }
            return times;
        }

        private Requester requester() {
            return new Requester(connection.number(), ++requests);
        }

        @Override
        public void reply(Effect.Reply reply) {
            if (reply instanceof Effect.Granted granted) {
                grants.add(granted);
            }
        }

        @Override
        public void flush() {}
    }

    /** Collects the keys and events that an observer receives, as a console would. */
    private static final class ObservedState implements AutoCloseable {
        private final ObserverClient session;
        private final Map<Key, ReportedKey> keys = new HashMap<>();
        private final StringBuilder losses = new StringBuilder();
        private String refusal = "";
        private boolean connected;
        private int snapshots;
        private long seen;
        private long missed;
        private long grants;
        private long lastSequence;

        ObservedState(HostPort address, ObserverToken token) {
            ObserverOptions options = new ObserverOptions(
                    address,
                    token,
                    new ClientTls.Off(),
                    "test",
                    Duration.ofSeconds(10),
                    Duration.ofSeconds(1),
                    System::nanoTime,
                    InstantSource.system());
            session = ObserverClient.start(options, ObserverSubscription.EVERYTHING, this::see);
        }

        private synchronized void see(Signal signal) {
            switch (signal) {
                case Signal.Snapshot snapshot -> {
                    keys.clear();
                    snapshot.keys().forEach(key -> keys.put(key.key(), key));
                    snapshots++;
                    // Only the snapshot proves that the server has received the subscription.
                    connected = true;
                }
                case Signal.Delta delta -> {
                    delta.changed().forEach(key -> keys.put(key.key(), key));
                    delta.gone().forEach(keys::remove);
                }
                case Signal.Events events -> {
                    missed += events.missed();
                    events.events().forEach(this::see);
                }

                case Signal.Refused refused -> refusal = refused.problem().toString();
                case Signal.Lost lost -> {
                    connected = false;
                    losses.append(lost.problem().toString());
                }
                case Signal.Connecting _,
                        Signal.Connected _,
                        Signal.Silent _,
                        Signal.Heard _,
                        Signal.Figures _,
                        Signal.RoundTrip _ -> {}
            }
        }

        private void see(ReportedEvent event) {
            seen++;
            lastSequence = event.sequence();
            if (event.kind() == ObservedEvent.Kind.GRANTED) {
                grants++;
            }
        }

        synchronized Map<Key, String> table() {
            Map<Key, String> table = new TreeMap<>();
            keys.forEach((key, shown) -> {
                var holder = shown.holder();
                table.put(
                        key,
                        text(
                                shown.holding(),
                                holder == null ? 0 : holder.fencingToken(),
                                holder == null ? 0 : holder.owner(),
                                shown.waiters()));
            });
            return table;
        }

        synchronized boolean isConnected() {
            return connected;
        }

        synchronized int snapshots() {
            return snapshots;
        }

        synchronized long eventsSeenOrMissed() {
            return seen + missed;
        }

        synchronized long missed() {
            return missed;
        }

        synchronized long grants() {
            return grants;
        }

        synchronized long lastSequence() {
            return lastSequence;
        }

        synchronized String refusal() {
            return refusal;
        }

        synchronized String lossReasons() {
            return losses.toString();
        }

        @Override
        public void close() {
            session.close();
        }
    }
}
