package io.ticketing.app.drill;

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
 * A few waiters in a known order on a key of their own, to see in which order the next leader serves them. A queue belongs to
 * the leader; clients queue again at the next one, so their order may change, and a drill says how.
 */
final class QueueProbe {
    /** Far longer than a request is under way on one machine, so that the order of asking is the order of arrival. */
    static final Duration BETWEEN = Duration.ofMillis(20);

    private static final int WAITERS = 5;
    /** The longest that both wires know, since somebody may take a while to do something by hand. */
    private static final int LEASE_SECONDS = WireLimits.MAX_LEASE_SECONDS;

    private static final int PATIENCE_SECONDS = 60;

    private final TicketingClient client;
    private final Duration between;
    private final KeySet key;
    private final List<String> asked = new ArrayList<>();
    private final List<String> granted = new ArrayList<>();
    private final List<CompletableFuture<Void>> waiting = new ArrayList<>();
    private long heldToken;

    /** Owners in the order of asking, and of being granted; the latter is empty where the queue did not last. */
    record Order(List<String> asked, List<String> granted) {}

    /**
     * Before anybody waits.
     *
     * @param client that keeps asking while nobody leads
     * @param between one waiter and the next
     * @param random for a key that no drill before has left locked
     */
    QueueProbe(TicketingClient client, Duration between, RandomGenerator random) {
        this.client = client;
        this.between = between;
        this.key = KeySet.of(Key.of("drill-queue-" + Integer.toHexString(random.nextInt())));
    }

    void queueUp() throws InterruptedException {
        if (client.acquire(request(0)).join() instanceof AcquireOutcome.Granted(long token)) {
            heldToken = token;
            for (int owner = 1; owner <= WAITERS; owner++) {
                asked.add("owner " + owner);
                ask(owner);
                TimeUnit.NANOSECONDS.sleep(between.toNanos());
            }
        }
    }

    private AcquireRequest request(int owner) {
        return new AcquireRequest(key, LEASE_SECONDS, LEASE_SECONDS, owner);
    }

    private void ask(int owner) {
        waiting.add(client.acquire(request(owner)).thenAccept(outcome -> {
            if (outcome instanceof AcquireOutcome.Granted(long token)) {
                note("owner " + owner);
                var _ = client.release(new ReleaseRequest(key, token));
            }
        }));
    }

    private synchronized void note(String owner) {
        granted.add(owner);
    }

    /** Lets the first one in, and waits until all were. An order from before, when the lease ended, tells nothing of the fault. */
    Order serve() {
        if (waiting.isEmpty() || !isLetIn()) {
            return new Order(List.copyOf(asked), List.of());
        }
        CompletableFuture.allOf(waiting.toArray(CompletableFuture[]::new))
                .orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS)
                .exceptionally(_ -> null)
                .join();
        synchronized (this) {
            return new Order(List.copyOf(asked), List.copyOf(granted));
        }
    }

    private boolean isLetIn() {
        return client.release(new ReleaseRequest(key, heldToken)).join() instanceof ReleaseOutcome.Released;
    }
}
