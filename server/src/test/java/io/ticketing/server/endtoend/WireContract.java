package io.ticketing.server.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ClientOptions;
import io.ticketing.client.ConnectionState;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.client.Refusal;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The base of tests that run the client library against the server with both wire protocol versions. {@link Wire} lists
 * the differences between the versions.
 */
@ParameterizedClass(name = "wire {0}")
@EnumSource(Wire.class)
abstract class WireContract {
    static final int LONG_SECONDS = 60;
    private static final int PATIENCE_SECONDS = 60;

    @Parameter
    Wire wire = Wire.V0_3;

    TestServer server = TestServer.start();
    private final List<TicketingClient> clients = new ArrayList<>();
    private long lastOwner = 1_000;

    @AfterEach
    void closeAll() {
        clients.forEach(TicketingClient::close);
        server.close();
    }

    void replaceServer(TestServer other) {
        server.close();
        server = other;
    }

    HostPort address() {
        return server.address(wire.version());
    }

    ClientOptions options() {
        return ClientOptions.to(address());
    }

    /** Returns a connected client. */
    TicketingClient client() {
        return connected(options());
    }

    TicketingClient connected(ClientOptions options) {
        TicketingClient client = open(options);
        awaitConnected(client);
        return client;
    }

    TicketingClient open(ClientOptions options) {
        TicketingClient client = NettyTicketingClient.open(options);
        clients.add(client);
        return client;
    }

    void awaitConnected(TicketingClient client) {
        assertThat(awaitState(client, ConnectionState.Connected.class).wire()).isEqualTo(wire.version());
    }

    <S extends ConnectionState> S awaitState(TicketingClient client, Class<S> state) {
        return state.cast(await().until(client::connection, state::isInstance));
    }

    /** Sends an acquire with a new owner and a long lease. */
    CompletableFuture<AcquireOutcome> ask(TicketingClient client, String key, int waitSeconds) {
        return client.acquire(request(key, waitSeconds, LONG_SECONDS));
    }

    /** Sends an acquire, and returns once the server has queued it. */
    CompletableFuture<AcquireOutcome> queue(TicketingClient client, String key) {
        int before = server.waiters();
        CompletableFuture<AcquireOutcome> waiting = ask(client, key, LONG_SECONDS);
        server.awaitWaiters(before + 1);
        return waiting;
    }

    AcquireRequest request(String key, int waitSeconds, int leaseSeconds) {
        return new AcquireRequest(keys(key), waitSeconds, leaseSeconds, ++lastOwner);
    }

    static KeySet keys(String... keys) {
        return KeySet.sorted(List.of(keys).stream().map(Key::of).toList());
    }

    /** Acquires a free key and returns its token. */
    long take(TicketingClient client, String key) {
        return granted(ask(client, key, 0));
    }

    static long granted(CompletableFuture<AcquireOutcome> acquire) {
        AcquireOutcome outcome = outcome(acquire);
        assertThat(outcome).isInstanceOf(AcquireOutcome.Granted.class);
        return ((AcquireOutcome.Granted) outcome).fencingToken();
    }

    static Refusal refused(CompletableFuture<AcquireOutcome> acquire) {
        AcquireOutcome outcome = outcome(acquire);
        assertThat(outcome).isInstanceOf(AcquireOutcome.Refused.class);
        return ((AcquireOutcome.Refused) outcome).refusal();
    }

    static void timesOut(CompletableFuture<AcquireOutcome> acquire) {
        assertThat(outcome(acquire)).isEqualTo(new AcquireOutcome.TimedOut());
    }

    static void isBusy(CompletableFuture<AcquireOutcome> acquire) {
        assertThat(outcome(acquire)).isEqualTo(new AcquireOutcome.Busy());
    }

    static ReleaseOutcome release(TicketingClient client, String key, long fencingToken) {
        return outcome(client.release(new ReleaseRequest(keys(key), fencingToken)));
    }

    static void releases(TicketingClient client, String key, long fencingToken) {
        assertThat(release(client, key, fencingToken)).isEqualTo(new ReleaseOutcome.Released());
    }

    static void isNotCurrent(TicketingClient client, String key, long fencingToken) {
        assertThat(release(client, key, fencingToken)).isEqualTo(new ReleaseOutcome.NotCurrent());
    }

    static <T> T outcome(CompletableFuture<T> future) {
        return future.orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).join();
    }
}
