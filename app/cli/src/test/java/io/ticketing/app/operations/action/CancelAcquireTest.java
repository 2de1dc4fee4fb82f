package io.ticketing.app.operations.action;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.shell.SecondWindowUiTest;
import io.ticketing.app.operations.state.QueuePlace;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestStatus;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.Listener;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.config.ServerConfig;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Cancels the console's requests on a real server, where another client holds the key. */
@ParameterizedClass
@EnumSource(WireVersion.class)
class CancelAcquireTest {
    private static final Key KEY = Key.of("job");

    @Parameter
    WireVersion wire;

    private final Store store = new Store(System::nanoTime);
    private final IntentRunner runner = Runners.of(store);
    private volatile ReportedKey seen;
    private TicketingServer server;
    private TicketingClient other;
    private long othersToken;

    @BeforeEach
    void start() {
        HostPort free = new HostPort("127.0.0.1", 0);
        server = Servers.start(new ServerConfig(
                List.of(new Listener(wire, free)), Optional.of(free), LockLimits.DEFAULT, ClientToken.NONE));
        other = Servers.client(server);
        store.listen((_, changes) -> changes.keys().forEach(key -> seen = key));
        runner.run(new Intent.Connect(SecondWindowUiTest.targetOf("single", server)));
        otherAcquires();
        await().until(() -> seen != null);
    }

    @AfterEach
    void stop() {
        runner.close();
        store.close();
        other.close();
        server.close();
    }

    private void otherAcquires() {
        AcquireOutcome outcome =
                other.acquire(new AcquireRequest(KeySet.of(KEY), 60, 200, 99)).join();
        othersToken = ((AcquireOutcome.Granted) outcome).fencingToken();
    }

    private CompletableFuture<ReleaseOutcome> otherReleases() {
        return other.release(new ReleaseRequest(KeySet.of(KEY), othersToken));
    }

    private Optional<QueuePlace> placeOf(long owner) {
        return store.state().requests().stream()
                .filter(entry -> entry.owner() == owner)
                .findFirst()
                .flatMap(entry -> QueuePlace.of(entry, seen.queue()));
    }

    private RequestEntry requestOf(long owner) {
        return store.state().requests().stream()
                .filter(entry -> entry.owner() == owner)
                .findFirst()
                .orElseThrow();
    }

    private Intent enqueue(int owner) {
        runner.run(new Intent.Acquire(KEY, 200, 200 + owner, owner, true));
        await().until(() -> placeOf(owner).isPresent());
        return new Intent.CancelAcquire(requestOf(owner).id());
    }

    @Test
    void onlyTheCancelledRequestLeavesTheQueue() {
        enqueue(1);
        Intent cancel = enqueue(2);
        enqueue(3);
        runner.run(cancel);

        await().until(() -> requestOf(2).status() instanceof RequestStatus.Cancelled);
        await().until(() -> seen.waiters() == 2);
        assertThat(placeOf(1)).contains(new QueuePlace(1, true));
        assertThat(placeOf(3)).contains(new QueuePlace(2, true));
    }

    @Test
    void aGrantThatArrivedBeforeTheCancellationIsReleased() {
        Intent cancel = enqueue(1);
        otherReleases().join();
        await().until(() -> requestOf(1).isHeld());
        runner.run(cancel);

        assertThatNothingStaysLocked();
    }

    @Test
    void aGrantThatCrossesTheCancellationIsReleased() {
        for (int owner = 1; owner <= 3; owner++) {
            runner.run(enqueue(owner));
            otherReleases().join();

            assertThatNothingStaysLocked();
        }
    }

    @Test
    void switchingTheServerWithdrawsTheWait() {
        enqueue(1);
        try (TicketingServer next = Servers.start()) {
            runner.run(new Intent.Connect(SecondWindowUiTest.targetOf("next", next)));
            await().until(() -> store.state().target().orElseThrow().name().equals("next"));
            otherReleases().join();
            assertThatNothingStaysLocked();
        }
    }

    private void assertThatNothingStaysLocked() {
        otherAcquires();
        await().untilAsserted(() -> assertThat(store.state().requests()).noneMatch(RequestEntry::isOpen));
        assertThat(store.state().requests()).flatMap(RequestEntry::frames).allMatch(frame -> frame.wire() == wire);
    }
}
