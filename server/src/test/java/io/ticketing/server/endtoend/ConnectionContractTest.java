package io.ticketing.server.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.ClientOptions;
import io.ticketing.client.ConnectionState;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Requester;
import io.ticketing.testing.FaultyProxy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests requests and locks when connections pipeline many requests, break, and reconnect. */
class ConnectionContractTest extends WireContract {
    @Test
    void aThousandRequestsOnOneConnectionAreAnsweredInTheirOrder() {
        TicketingClient client = client();
        List<CompletableFuture<AcquireOutcome>> acquires =
                IntStream.range(0, 1_000).mapToObj(i -> ask(client, "k" + i, 0)).toList();
        List<Long> tokens = acquires.stream().map(WireContract::granted).toList();
        assertThat(tokens).isSorted().doesNotHaveDuplicates();

        List<CompletableFuture<ReleaseOutcome>> releases = IntStream.range(0, 1_000)
                .mapToObj(i -> client.release(new ReleaseRequest(keys("k" + i), tokens.get(i))))
                .toList();
        assertThat(releases).allSatisfy(it -> assertThat(outcome(it)).isEqualTo(new ReleaseOutcome.Released()));
        assertThat(server.keyCount()).isZero();
        server.awaitConnections(1);
    }

    @Test
    void aThousandRequestsForTenKeysOnOneConnectionAllGetTheirTurn() {
        TicketingClient client = client();
        List<CompletableFuture<ReleaseOutcome>> turns = IntStream.range(0, 1_000)
                .mapToObj(i -> ask(client, "k" + i % 10, LONG_SECONDS)
                        .thenCompose(outcome -> client.release(new ReleaseRequest(
                                keys("k" + i % 10), ((AcquireOutcome.Granted) outcome).fencingToken()))))
                .toList();

        assertThat(turns).allSatisfy(it -> assertThat(outcome(it)).isEqualTo(new ReleaseOutcome.Released()));
        assertThat(server.count(MatrixRow.A1) + server.count(MatrixRow.R1)).isEqualTo(1_000);
    }

    @Test
    void aReplyThatIsDueComesThoughAnEarlierRequestStillWaits() {
        TicketingClient client = client();
        long token = take(client, "k");
        CompletableFuture<AcquireOutcome> waiting = queue(client, "k");

        take(client, "l");
        timesOut(ask(client, "l", 0));
        assertThat(waiting).isNotDone();
        releases(client, "k", token);
        granted(waiting);
    }

    @Test
    void moreRequestsThanAConnectionMayHaveAreBusyOnThatConnectionAlone() {
        replaceServer(TestServer.start(new LockLimits(10, 10, 10, 10, 2)));
        TicketingClient eager = client();
        TicketingClient other = client();
        long token = take(eager, "k");
        var _ = queue(eager, "k");
        var _ = queue(eager, "k");

        isBusy(ask(eager, "k", LONG_SECONDS));
        isBusy(ask(eager, "free", 0));
        var _ = queue(other, "k");
        releases(eager, "k", token);
        take(eager, "free");
    }

    @Test
    void aConnectionOverTheLimitIsServedOnASpareSeat() {
        replaceServer(TestServer.start(new LockLimits(10, 10, 10, 1, 10)));
        take(client(), "first");
        TicketingClient second = client();

        take(second, "k");
    }

    @Test
    void aWaiterThatDisconnectsLeavesTheQueue() {
        TicketingClient holder = client();
        TicketingClient leaving = client();
        long token = take(holder, "k");
        CompletableFuture<AcquireOutcome> gone = queue(leaving, "k");
        CompletableFuture<AcquireOutcome> next = queue(holder, "k");
        leaving.close();
        server.awaitWaiters(1);

        assertThat(outcome(gone)).isInstanceOf(AcquireOutcome.Unknown.class);
        releases(holder, "k", token);
        granted(next);
    }

    @Test
    void aHolderThatDisconnectsKeepsItsLock() {
        TicketingClient leaving = client();
        TicketingClient other = client();
        long token = take(leaving, "k");
        leaving.close();
        server.awaitConnections(1);

        timesOut(ask(other, "k", 0));
        releases(other, "k", token);
    }

    @Test
    void aGrantThatCannotBeDeliveredIsGivenBack() throws IOException {
        try (FaultyProxy proxy = FaultyProxy.to(address())) {
            TicketingClient holder = client();
            TicketingClient dying = connected(ClientOptions.to(proxy.address()).withoutRetry());
            long token = take(holder, "k");
            CompletableFuture<AcquireOutcome> lost = queue(dying, "k");
            server.read(it -> releaseBehindAReset(it, proxy, token));

            assertThat(outcome(lost)).isInstanceOf(AcquireOutcome.Unknown.class);
            assertThat(server.count(MatrixRow.R1)).as("hand-overs").isOne();
            granted(ask(holder, "k", LONG_SECONDS));
        }
    }

    /**
     * Resets the waiter's connection and then releases the key. It runs on the server's event loop, so the server has
     * not noticed the reset when it hands the key over. The kernel has processed the reset, because it has accepted
     * another connection since.
     */
    private boolean releaseBehindAReset(TicketingServer busy, FaultyProxy proxy, long token) {
        proxy.reset();
        try (RawSocket _ = server.beforeHandshake(wire.version())) {
            busy.loop().apply(new Command.Release(new Requester(0, 0), keys("k"), token));
            busy.loop().flush();
            return true;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Test
    void aGrantOnAConnectionThatTheClientAbandonedIsReturned() {
        List<ConnectionState> states = new CopyOnWriteArrayList<>();
        TicketingClient impatient = connected(
                options().withoutRetry().withReplyGrace(Duration.ofMillis(50)).withOnConnection(states::add));
        states.clear();

        // Block the server until the client reconnects. The client reports the request's outcome just before it resets
        // the old connection, and a grant that the server wrote in between would count as delivered.
        AcquireOutcome lost = server.read(_ -> {
            CompletableFuture<AcquireOutcome> asked = impatient.acquire(request("k", 0, 4 * LONG_SECONDS));
            await().until(() -> states.stream().anyMatch(ConnectionState.Connecting.class::isInstance));
            return outcome(asked);
        });

        assertThat(lost).isInstanceOf(AcquireOutcome.Unknown.class);
        server.awaitCount(MatrixRow.A1, 1);
        await().until(() -> server.ownerOf("k").isEmpty());
        awaitConnected(impatient);
        take(client(), "k");
    }

    @Test
    void aWaiterQueuesAgainAfterReconnectingWithinItsWait() throws IOException {
        try (FaultyProxy proxy = FaultyProxy.to(address())) {
            TicketingClient holder = client();
            TicketingClient waiter = connected(ClientOptions.to(proxy.address()));
            long token = take(holder, "k");
            CompletableFuture<AcquireOutcome> waiting = queue(waiter, "k");
            proxy.cut();
            server.awaitCount(MatrixRow.A4, 2);
            server.awaitWaiters(1);

            assertThat(waiting).isNotDone();
            releases(holder, "k", token);
            granted(waiting);
        }
    }

    @Test
    void aServerThatComesBackIsFoundAgainAndWhatWasAskedMeanwhileIsGranted() {
        TicketingClient client = client();
        take(client, "k");
        server.close();
        awaitState(client, ConnectionState.Waiting.class);
        CompletableFuture<AcquireOutcome> meanwhile = ask(client, "k", LONG_SECONDS);
        assertThat(meanwhile).isNotDone();
        server = server.successor();

        granted(meanwhile);
        awaitConnected(client);
    }

    @Test
    void requestsInFlightAreRetriedAfterAServerRestart() {
        TicketingClient client = client();
        take(client, "k");
        CompletableFuture<AcquireOutcome> waiting = queue(client, "k");
        server.close();
        server = server.successor();

        granted(waiting);
    }
}
