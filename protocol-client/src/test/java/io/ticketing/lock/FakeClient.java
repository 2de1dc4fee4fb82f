package io.ticketing.lock;

import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ConnectionState;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.client.WireTap;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A client that records its requests. The test answers the acquires. Releases are answered at once unless the test
 * delays them.
 */
final class FakeClient implements TicketingClient {
    final List<AcquireRequest> acquires = new ArrayList<>();
    final List<CompletableFuture<AcquireOutcome>> outcomes = new ArrayList<>();
    final List<Long> releasedTokens = new ArrayList<>();
    CompletableFuture<AcquireOutcome> lastAcquire = new CompletableFuture<>();
    WireTap lastTap = WireTap.NONE;
    ReleaseOutcome releaseOutcome = new ReleaseOutcome.Released();
    /** An action that runs while an acquire is being sent. */
    Runnable meanwhile = () -> {};

    /** Releases are answered when this future completes. */
    CompletableFuture<Boolean> releasesAnswered = CompletableFuture.completedFuture(true);

    /** An action that runs when the client is closed. */
    Runnable whileClosing = () -> {};

    boolean isConnected = true;
    boolean isClosed;

    /**
     * Returns the shared state of a {@code Locks} instance that uses this fake client, with the default request limit.
     * A release after closing gets a new fake client.
     */
    LockConnection lockConnection(Scheduler scheduler) {
        return new LockConnection(new SharedClient(this, FakeClient::new), 1_024, true, scheduler);
    }

    @Override
    public CompletableFuture<AcquireOutcome> acquire(AcquireRequest request, WireTap tap) {
        acquires.add(request);
        lastTap = tap;
        if (isConnected) {
            tap.sent(new byte[0]);
        }
        lastAcquire = new CompletableFuture<>();
        outcomes.add(lastAcquire);
        meanwhile.run();
        return lastAcquire;
    }

    /** Grants the last acquire, with the number of acquires so far as its token. */
    void grant() {
        lastAcquire.complete(new AcquireOutcome.Granted(acquires.size()));
    }

    @Override
    public CompletableFuture<ReleaseOutcome> release(ReleaseRequest request, WireTap tap) {
        releasedTokens.add(request.fencingToken());
        return releasesAnswered.thenApply(_ -> releaseOutcome);
    }

    @Override
    public ConnectionState connection() {
        return isConnected
                ? new ConnectionState.Connected(HostPort.DEFAULT, WireVersion.V0_4, 0)
                : new ConnectionState.Connecting(HostPort.DEFAULT, 1);
    }

    @Override
    public void close() {
        whileClosing.run();
        isClosed = true;
    }
}
