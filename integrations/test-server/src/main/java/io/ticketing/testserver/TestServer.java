package io.ticketing.testserver;

import io.ticketing.client.ClientOptions;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.StartOutcome;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.Listener;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.config.ServerFlags;
import io.ticketing.server.config.SettingValues;
import io.ticketing.server.lock.KeyView;
import io.ticketing.server.lock.LockState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Runs the real server inside a test's JVM, which must be Java 25 or later. This class is thread-safe.
 *
 * <pre>{@code
 * try (TestServer server = TestServer.start(); Locks locks = Locks.connect(server.address())) {
 *     HeldLock lock = locks.acquire("order:42", wait, lease);
 *     server.forceRelease("order:42");
 *     assertThrows(LockException.class, lock::close);
 * }
 * }</pre>
 *
 * <p>The server speaks wire 0.3 on a free port of 127.0.0.1, without a client token or TLS. It keeps its locks in
 * memory, reads no settings and writes no files. As in production, its fencing tokens follow the time of day, so the
 * fences that an earlier test has left in a database do not refuse them.
 */
public final class TestServer implements AutoCloseable {
    private static final int MAX_NAMED_KEYS = 10;

    private final TicketingServer server;
    private final HostPort address;
    private boolean isClosed;

    private TestServer(TicketingServer server) {
        this.server = server;
        this.address = server.addresses().getFirst().address();
    }

    /**
     * Starts a server, which accepts connections when this method returns. Its threads do not keep the JVM alive.
     *
     * @throws IllegalStateException if the server cannot start; the message says why
     */
    public static TestServer start() {
        ServerConfig config = new ServerConfig(
                List.of(new Listener(WireVersion.V0_3, new HostPort("127.0.0.1", 0))),
                Optional.empty(),
                LockLimits.DEFAULT,
                ClientToken.NONE,
                ObserverToken.NONE,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                SettingValues.of(ServerFlags.NONE, Map.of()));
        return switch (TicketingServer.start(config)) {
            case StartOutcome.Started started -> new TestServer(started.server());
            case StartOutcome.Failed failed -> throw new IllegalStateException(failed.problem());
        };
    }

    /** Returns the address for {@code Locks.connect}, such as {@code 127.0.0.1:40113}. */
    public String address() {
        return address.toString();
    }

    /**
     * Takes the lock away from its holder, as an operator can. When this method returns, the key is free or belongs to
     * the first waiter. The holder is not notified: it works on, and its release fails with {@code LOST}.
     *
     * @param key the whole key, with the prefix of a registry or a provider
     * @throws IllegalArgumentException if the key is not valid
     * @throws IllegalStateException if nobody holds the key, or this server is closed
     */
    public synchronized void forceRelease(String key) {
        Key wanted = Key.of(key);
        if (isClosed) {
            throw new IllegalStateException("The lock " + key + " was not released, because the server is closed.");
        }
        ReleaseRequest request = read(locks -> locks.view(wanted).map(KeyView::holder))
                .map(holder -> new ReleaseRequest(holder.keys(), holder.fencingToken()))
                .orElseThrow(() -> notHeld(key));
        try (TicketingClient operator = NettyTicketingClient.open(ClientOptions.to(address))) {
            ReleaseOutcome outcome = operator.release(request).join();
            if (outcome instanceof ReleaseOutcome.NotCurrent) {
                throw notHeld(key);
            }
            if (!(outcome instanceof ReleaseOutcome.Released)) {
                throw new IllegalStateException("The release of " + key + " has failed: " + outcome);
            }
        }
    }

    private IllegalStateException notHeld(String key) {
        List<String> held = read(LockState::keys).stream()
                .map(Key::text)
                .sorted()
                .limit(MAX_NAMED_KEYS)
                .toList();
        return new IllegalStateException("Nobody holds " + key
                + ". Call this while the work holds its lock, and give the whole key with its prefix. "
                + (held.isEmpty() ? "No key is held now." : "These keys are held now: " + String.join(", ", held)));
    }

    private <T> T read(Function<LockState, T> question) {
        return CompletableFuture.supplyAsync(() -> question.apply(server.loop().state()), server.loop())
                .join();
    }

    /** Stops the server and forgets its locks. To its clients, that is an outage. A second call does nothing. */
    @Override
    public synchronized void close() {
        isClosed = true;
        server.close();
    }
}
