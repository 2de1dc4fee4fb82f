package io.ticketing.app.drills.run;

import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.wire.v04.WireLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Queues a few waiters in a known order on a separate key, to measure in which order the next leader serves them.
 * Queues exist only on the leader and clients queue again at the next leader, so the order can change.
 */
final class QueueProbe {
    /**
     * The pause between waiters. It is far longer than a request takes on one machine, so the requests arrive in the
     * order in which they were sent.
     */
    static final Duration BETWEEN = Duration.ofMillis(20);

    private static final int WAITERS = 5;
    /** The longest lease that both protocol versions support, because an operator can take a while to cause a fault. */
    private static final int LEASE_SECONDS = WireLimits.MAX_LEASE_SECONDS;

    private static final int TIMEOUT_SECONDS = 60;

    private final TicketingClient client;
    private final Duration between;
    private final KeySet key;
    private final List<String> asked = new ArrayList<>();
    private final List<String> granted = new ArrayList<>();
    private final List<CompletableFuture<Void>> waiting = new ArrayList<>();
    private long heldToken;

    /**
     * The test waiters, in the order of their requests and in the order of their grants. {@code granted} is empty if
     * the queue did not last until the end of the drill.
     */
    record Order(List<String> asked, List<String> granted) {}

    /**
     * Creates the probe without sending anything.
     *
     * @param client a client that keeps retrying while there is no leader
     * @param between the pause between two waiters
     * @param random chooses the key, so that an earlier drill cannot have left it locked
     */
    QueueProbe(TicketingClient client, Duration between, String keyTag, RandomGenerator random) {
        this.client = client;
        this.between = between;
        this.key = KeySet.of(Key.of("drill-queue-" + keyTag + Integer.toHexString(random.nextInt())));
    }

    void queueUp() throws InterruptedException {
        if (client.acquire(request(0)).join() instanceof AcquireOutcome.Granted(long token)) {
            heldToken = token;
            for (int owner = 1; owner <= WAITERS; owner++) {
                asked.add("owner " + owner);
                enqueueWaiter(owner);
                TimeUnit.NANOSECONDS.sleep(between.toNanos());
            }
        }
    }

    private AcquireRequest request(int owner) {
        return new AcquireRequest(key, LEASE_SECONDS, LEASE_SECONDS, owner);
    }

    private void enqueueWaiter(int owner) {
        waiting.add(client.acquire(request(owner)).thenAccept(outcome -> {
            if (outcome instanceof AcquireOutcome.Granted(long token)) {
                recordGrant("owner " + owner);
                var _ = client.release(new ReleaseRequest(key, token));
            }
        }));
    }

    private synchronized void recordGrant(String owner) {
        granted.add(owner);
    }

    /**
     * Releases the key and waits until each test waiter has been granted it. If this probe's lease has already expired,
     * the order of the grants is reported as unknown, because they may have happened before the fault.
     */
    Order serve() {
        if (waiting.isEmpty() || !releaseKey()) {
            return new Order(List.copyOf(asked), List.of());
        }
        CompletableFuture.allOf(waiting.toArray(CompletableFuture[]::new))
                .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .exceptionally(_ -> null)
                .join();
        synchronized (this) {
            return new Order(List.copyOf(asked), List.copyOf(granted));
        }
    }

    private boolean releaseKey() {
        return client.release(new ReleaseRequest(key, heldToken)).join() instanceof ReleaseOutcome.Released;
    }
}
