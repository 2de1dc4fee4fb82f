package io.ticketing.benchmarks.restart;

import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.OwnerSource;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A load without contention: 512 tasks each acquire and release their own key in a loop, until a given number of
 * operations is done.
 */
final class UncontendedLoad {
    private static final int TASKS = 512;
    private static final int WAIT_SECONDS = 30;
    private static final int LEASE_SECONDS = 30;

    private final TicketingClient client;
    private final OwnerSource owners = new OwnerSource(new Random());
    private final AtomicLong left;
    private final CountDownLatch done = new CountDownLatch(TASKS);
    private final AtomicLong lastGrantNanos = new AtomicLong();
    private final AtomicLong longestGapNanos = new AtomicLong();

    private UncontendedLoad(TicketingClient client, long operations) {
        this.client = client;
        this.left = new AtomicLong(operations);
    }

    /** Runs the operations, and returns the longest time between two grants. */
    static Duration run(TicketingClient client, long operations) throws InterruptedException {
        UncontendedLoad load = new UncontendedLoad(client, operations);
        for (int i = 0; i < TASKS; i++) {
            load.next(KeySet.of(Key.of("restart-" + i)));
        }
        load.done.await();
        return Duration.ofNanos(load.longestGapNanos.get());
    }

    private void next(KeySet key) {
        if (left.getAndDecrement() <= 0) {
            done.countDown();
            return;
        }
        client.acquire(new AcquireRequest(key, WAIT_SECONDS, LEASE_SECONDS, owners.next()))
                .thenAccept(outcome -> acquired(key, outcome))
                .exceptionally(UncontendedLoad::exitWithError);
    }

    private void acquired(KeySet key, AcquireOutcome outcome) {
        if (!(outcome instanceof AcquireOutcome.Granted granted)) {
            throw new IllegalStateException("Not granted: " + outcome);
        }
        long now = System.nanoTime();
        long before = lastGrantNanos.getAndSet(now);
        if (before != 0) {
            longestGapNanos.accumulateAndGet(now - before, Math::max);
        }
        client.release(new ReleaseRequest(key, granted.fencingToken()))
                .thenAccept(released -> released(key, released))
                .exceptionally(UncontendedLoad::exitWithError);
    }

    private void released(KeySet key, ReleaseOutcome outcome) {
        if (!(outcome instanceof ReleaseOutcome.Released)) {
            throw new IllegalStateException("Not released: " + outcome);
        }
        next(key);
    }

    private static Void exitWithError(Throwable failed) {
        failed.printStackTrace();
        System.exit(1);
        return null;
    }
}
