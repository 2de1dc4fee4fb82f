package io.ticketing.server.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.StartOutcome;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.Listener;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.KeyView;
import io.ticketing.server.loop.Clocks;
import io.ticketing.server.loop.LockWatcher;
import io.ticketing.server.single.LockLoop;
import io.ticketing.testing.TestPorts;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * A server on a free port whose clock can be put forward. The clock runs by itself as well, and its timers are real, so
 * that what they do can be waited for; a jump is for what a command must see as past.
 */
final class TestServer implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final AtomicLong jumpedNanos = new AtomicLong();
    private volatile long sweptNanos = System.nanoTime();
    private final ServerConfig config;
    private final TicketingServer server;

    private TestServer(ServerConfig config) {
        this.config = config;
        long startNanos = System.nanoTime();
        Clocks clocks = new Clocks(() -> System.nanoTime() - startNanos + jumpedNanos.get(), InstantSource.system());
        StartOutcome outcome = TicketingServer.start(config, clocks, new SecureRandom());
        assertThat(outcome).isInstanceOf(StartOutcome.Started.class);
        server = ((StartOutcome.Started) outcome).server();
        server.loop().execute(() -> server.loop().watch(new LockWatcher() {
            @Override
            public void onCommand(Command command, long nowNanos) {
                if (command instanceof Command.Sweep) {
                    sweptNanos = System.nanoTime();
                }
            }
        }));
    }

    private static ServerConfig bothWires(LockLimits limits) {
        return new ServerConfig(
                List.of(
                        new Listener(WireVersion.V0_3, TestPorts.next()),
                        new Listener(WireVersion.V0_4, TestPorts.next())),
                Optional.of(TestPorts.next()),
                limits,
                ClientToken.NONE);
    }

    static TestServer start() {
        return start(LockLimits.DEFAULT);
    }

    static TestServer start(LockLimits limits) {
        return new TestServer(bothWires(limits));
    }

    /** One that clients must know this token of. */
    static TestServer start(ClientToken token) {
        return new TestServer(bothWires(LockLimits.DEFAULT).withClientToken(token));
    }

    /** Another one on the same ports, which this one must have left. */
    TestServer successor() {
        return new TestServer(
                new ServerConfig(server.addresses(), Optional.empty(), config.limits(), config.clientToken()));
    }

    /** Where clients of this wire connect. */
    HostPort address(WireVersion wire) {
        return server.addresses().stream()
                .filter(listener -> listener.wire() == wire)
                .findFirst()
                .orElseThrow()
                .address();
    }

    /** A connection of wire 0.3 through its handshake. */
    RawSocket client() throws IOException {
        return client(WireVersion.V0_3);
    }

    /** A connection of this wire through its handshake. */
    RawSocket client(WireVersion wire) throws IOException {
        return switch (wire) {
            case V0_3 -> RawSocket.greeted(address(wire));
            case V0_4 -> RawSocket.greeted04(address(wire));
        };
    }

    /** A connection to the 0.3 listener that has said nothing. */
    RawSocket beforeHandshake() throws IOException {
        return beforeHandshake(WireVersion.V0_3);
    }

    /** A connection to the listener of this wire that has said nothing. */
    RawSocket beforeHandshake(WireVersion wire) throws IOException {
        return RawSocket.open(address(wire));
    }

    /** Puts the server's clock forward, at a moment when the next sweep is seconds away: it would clear what has expired by this. */
    void jump(Duration time) {
        await().atMost(PATIENCE).until(() -> System.nanoTime() - sweptNanos < LockLoop.SWEEP_EVERY_NANOS / 5);
        jumpedNanos.addAndGet(time.toNanos());
    }

    /** Reads something on the server's own thread. */
    <T> T read(Function<TicketingServer, T> question) {
        return CompletableFuture.supplyAsync(() -> question.apply(server), server.loop())
                .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    /** Who holds the key. */
    Optional<Long> ownerOf(String key) {
        return read(it -> it.loop().state().view(Key.of(key)))
                .map(KeyView::holder)
                .map(KeyView.HolderView::owner);
    }

    int keyCount() {
        return read(it -> it.loop().state().keyCount());
    }

    int waiters() {
        return read(it -> it.loop().state().waiterCount());
    }

    void awaitWaiters(int count) {
        await().atMost(PATIENCE).until(() -> waiters() == count);
    }

    /** Open connections, those in their handshake too. */
    void awaitConnections(int count) {
        await().atMost(PATIENCE).until(() -> read(it -> it.figures().openCount()) == count);
    }

    /** How often this row was carried out. */
    long count(MatrixRow row) {
        return read(it -> it.rows().of(row));
    }

    /** A count only rises, so that it cannot be missed as a state can that passes. */
    void awaitCount(MatrixRow row, long count) {
        await().atMost(PATIENCE).until(() -> count(row) >= count);
    }

    @Override
    public void close() {
        server.close();
    }
}
