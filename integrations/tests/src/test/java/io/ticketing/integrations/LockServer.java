package io.ticketing.integrations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.client.ClientOptions;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.lock.Locks;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.StartOutcome;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.Listener;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.config.ServerConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Runs a real server for both wire protocol versions in this process, on free ports, and closes the clients that it has
 * connected.
 */
final class LockServer implements AutoCloseable {
    private final TicketingServer server;
    private final List<Locks> clients = new ArrayList<>();

    LockServer() {
        this(LockLimits.DEFAULT, ClientToken.NONE);
    }

    LockServer(LockLimits limits, ClientToken token) {
        HostPort free = new HostPort("127.0.0.1", 0);
        ServerConfig config = new ServerConfig(
                List.of(new Listener(WireVersion.V0_3, free), new Listener(WireVersion.V0_4, free)),
                Optional.empty(),
                limits,
                token);
        server = ((StartOutcome.Started) TicketingServer.start(config)).server();
    }

    HostPort address(WireVersion wire) {
        return server.addresses().stream()
                .filter(listener -> listener.wire() == wire)
                .findFirst()
                .orElseThrow()
                .address();
    }

    /**
     * Returns a client that is already connected. On a busy machine, connecting may take longer than a request without
     * a wait allows.
     */
    Locks connect(WireVersion wire) {
        Locks locks = Locks.connect(address(wire).toString());
        clients.add(locks);
        locks.acquireAsync("connected", Duration.ofMinutes(1), Duration.ofMinutes(1))
                .join()
                .close();
        return locks;
    }

    long tokenOf(String key) {
        return read(it -> it.loop().state().view(Key.of(key)))
                .map(view -> view.holder())
                .orElseThrow()
                .fencingToken();
    }

    /** Returns the full length of the current holder's lease. */
    Duration leaseOf(String key) {
        return Duration.ofNanos(read(it -> it.loop().state().view(Key.of(key)))
                .map(view -> view.holder())
                .orElseThrow()
                .leaseNanos());
    }

    void forceRelease(String key) {
        long token = tokenOf(key);
        try (TicketingClient operator = NettyTicketingClient.open(ClientOptions.to(address(WireVersion.V0_3)))) {
            assertThat(operator.release(new ReleaseRequest(KeySet.of(Key.of(key)), token))
                            .join())
                    .isEqualTo(new ReleaseOutcome.Released());
        }
    }

    long timesOf(MatrixRow row) {
        return read(it -> it.rowCounts().of(row));
    }

    int connectionCount() {
        return read(it -> it.figures().openCount());
    }

    int keyCount() {
        return read(it -> it.loop().state().keyCount());
    }

    void awaitWaiter() {
        awaitWaiters(1);
    }

    void awaitWaiters(int count) {
        await().forever()
                .pollInterval(Duration.ofMillis(5))
                .until(() -> read(it -> it.loop().state().waiterCount()) == count);
    }

    private <T> T read(Function<TicketingServer, T> question) {
        return CompletableFuture.supplyAsync(() -> question.apply(server), server.loop())
                .join();
    }

    @Override
    public void close() {
        clients.forEach(locks -> locks.close(Duration.ZERO));
        server.close();
    }
}
