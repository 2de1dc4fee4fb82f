package io.ticketing.app.drills.demo;

import io.ticketing.app.operations.platform.Bugs;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ClientOptions;
import io.ticketing.client.ConnectionState;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A scripted incident that is the same in every run. At second 5, the holder of {@code payment:settle} hangs. From
 * second 10, another client gets stuck behind it every two seconds, up to 40 clients; four of them wait for an invoice
 * that the first stuck client holds. At second 20, the holder of {@code refund:batch} crashes. At second 30, two
 * transfers deadlock on each other's account. A waiter that gets its key releases all its keys, so three forced
 * releases end the incident. Use this class from one thread at a time.
 */
public final class PaymentsStory implements AutoCloseable {
    private static final String SETTLE = "payment:settle";
    private static final String INVOICE = "invoice:2026-1042";
    private static final String REFUNDS = "refund:batch";
    private static final int HANGS_AT_SECOND = 5;
    private static final int QUEUE_FROM_SECOND = 10;
    private static final int DIES_AT_SECOND = 20;
    private static final int CYCLE_AT_SECOND = 30;
    private static final int BLOCKED_CLIENTS = 40;
    private static final int LEASE_SECONDS = 1_800;
    private static final int WAIT_SECONDS = 3_600;

    private final HostPort server;
    private final ScheduledExecutorService clock =
            Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());
    private final Random random = new Random(20_261_224L);
    private final List<TicketingClient> clients = new ArrayList<>();
    private final Worker shop;
    private int second;
    private int orders;

    /** Prepares the scripted incident for the server at this address, which must speak protocol version 0.3. */
    public PaymentsStory(HostPort server) {
        this.server = server;
        this.shop = new Worker();
    }

    /** Runs the scripted incident in real time on its own thread, until this object is closed. */
    public PaymentsStory playInRealTime() {
        var _ = clock.scheduleAtFixedRate(Bugs.surviving("the demo", this::playSecond), 0, 1, TimeUnit.SECONDS);
        return this;
    }

    /**
     * Runs the next second of the scripted incident, starting with second 0. When this method returns, only the
     * requests that wait for a held key are still unanswered.
     */
    public void playSecond() {
        takeOrders();
        if (second == HANGS_AT_SECOND) {
            new Worker().hold(SETTLE);
        } else if (second == DIES_AT_SECOND) {
            dieWhileHolding();
        } else if (second == CYCLE_AT_SECOND) {
            waitForEachOther();
        }
        int queueSeconds = second - QUEUE_FROM_SECOND;
        if (queueSeconds >= 0 && queueSeconds % 2 == 0 && queueSeconds / 2 < BLOCKED_CLIENTS) {
            getStuck(queueSeconds / 2);
        }
        second++;
    }

    /** Generates the normal traffic, which slows down while {@code payment:settle} is blocked. */
    private void takeOrders() {
        // Stopped work is an incident only if it was regular, which takes ten rounds before the hang.
        for (int left = second < HANGS_AT_SECOND ? 2 : 0; left > 0; left--) {
            settle();
        }
        boolean isSettled = settle();
        for (int left = random.nextInt(3) + (isSettled ? 14 : 5); left > 0; left--) {
            shop.hold("order:" + ++orders);
        }
    }

    private boolean settle() {
        boolean isGranted = shop.hold(SETTLE);
        shop.releaseAll().join();
        return isGranted;
    }

    private void getStuck(int place) {
        Worker worker = new Worker();
        if (place == 0) {
            worker.hold(INVOICE);
        }
        worker.waitFor(place % 10 == 5 ? INVOICE : SETTLE);
    }

    private void dieWhileHolding() {
        Worker dying = new Worker();
        // Acquire twice. Otherwise the diagnosis would mistake this crash for "ticketing acquire", which takes one key
        // and disconnects on purpose.
        dying.acquire(REFUNDS, WAIT_SECONDS).join();
        dying.releaseAll().join();
        // A key that is only tried and then left could be a marker, which no finding offers to release.
        dying.acquire(REFUNDS, WAIT_SECONDS).join();
        dying.client.close();
        for (int i = 0; i < 3; i++) {
            new Worker().waitFor(REFUNDS);
        }
    }

    private void waitForEachOther() {
        Worker one = new Worker();
        Worker other = new Worker();
        one.hold("account:alice");
        other.hold("account:bob");
        one.waitFor("account:bob");
        other.waitFor("account:alice");
    }

    @Override
    public void close() {
        clock.close();
        clients.forEach(TicketingClient::close);
    }

    /** A simulated client process with its own connection and owner id. */
    private final class Worker {
        private final TicketingClient client;
        private final long owner = random.nextLong();
        private final List<ReleaseRequest> held = new CopyOnWriteArrayList<>();

        /**
         * Waits for the first connection attempt, which on a busy machine may take longer than the timeout of a request
         * without a wait.
         */
        Worker() {
            CompletableFuture<ConnectionState> attempted = new CompletableFuture<>();
            client = NettyTicketingClient.open(ClientOptions.to(server).withOnConnection(state -> {
                if (!(state instanceof ConnectionState.Connecting)) {
                    attempted.complete(state);
                }
            }));
            clients.add(client);
            var _ = attempted.join();
        }

        /** Tries to acquire the key without waiting, and returns whether it was granted. */
        boolean hold(String key) {
            return acquire(key, 0).join();
        }

        void waitFor(String key) {
            var _ = acquire(key, WAIT_SECONDS).thenCompose(_ -> releaseAll());
        }

        private CompletableFuture<Boolean> acquire(String key, int waitSeconds) {
            KeySet keys = KeySet.of(Key.of(key));
            return client.acquire(new AcquireRequest(keys, waitSeconds, LEASE_SECONDS, owner))
                    .thenApply(outcome -> outcome instanceof AcquireOutcome.Granted(long token)
                            && held.add(new ReleaseRequest(keys, token)));
        }

        CompletableFuture<Void> releaseAll() {
            CompletableFuture<?>[] replies = held.stream().map(client::release).toArray(CompletableFuture<?>[]::new);
            held.clear();
            return CompletableFuture.allOf(replies);
        }
    }
}
