package io.ticketing.app.drills.demo;

import io.ticketing.app.drills.demo.sandbox.Worker;
import io.ticketing.app.operations.platform.Bugs;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * A scripted incident that is the same in every run. At second 5, the holder of {@code payment:settle} hangs. From
 * second 10, another client gets stuck behind it every two seconds, up to 40 clients; four of them wait for an invoice
 * that the first stuck client holds. At second 20, the holder of {@code refund:batch} crashes. At second 30, two
 * transfers deadlock on each other's account. A waiter that gets its key releases all its keys, so three force
 * releases end all waits. The transfer that loses its account then goes on without it, as a real one would. Use this
 * class from one thread at a time.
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

    private final Function<String, Worker> connect;
    private final ScheduledExecutorService clock =
            Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());
    private final Random random = new Random(20_261_224L);
    private final List<Worker> workers = new ArrayList<>();
    private final Actor shop;
    private int second;
    private int orders;

    /**
     * Prepares the scripted incident.
     *
     * @param connect connects a client with the given name and address to the server
     */
    public PaymentsStory(Function<String, Worker> connect) {
        this.connect = connect;
        this.shop = new Actor(DemoService.PAYOUTS, 0);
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
        switch (second) {
            case HANGS_AT_SECOND -> new Actor(DemoService.SETTLEMENT, 0).hold(SETTLE);
            case DIES_AT_SECOND -> dieWhileHolding();
            case CYCLE_AT_SECOND -> waitForEachOther();
            default -> {}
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
        shop.releaseAll();
        return isGranted;
    }

    private void getStuck(int place) {
        Actor actor = new Actor(DemoService.PAYOUTS, place + 1);
        if (place == 0) {
            actor.hold(INVOICE);
        }
        actor.waitFor(place % 10 == 5 ? INVOICE : SETTLE);
    }

    private void dieWhileHolding() {
        Actor dying = new Actor(DemoService.REFUNDS, 0);
        // Acquire twice. Otherwise the diagnosis would mistake this crash for "ticketing acquire", which takes one key
        // and disconnects on purpose.
        dying.acquire(REFUNDS, WAIT_SECONDS).join();
        dying.releaseAll();
        // A key that is only tried and then left could be a marker, which no finding offers to release.
        dying.acquire(REFUNDS, WAIT_SECONDS).join();
        dying.worker.close();
        for (int i = 1; i <= 3; i++) {
            new Actor(DemoService.REFUNDS, i).waitFor(REFUNDS);
        }
    }

    private void waitForEachOther() {
        Actor one = new Actor(DemoService.TRANSFERS, 0);
        Actor other = new Actor(DemoService.TRANSFERS, 1);
        one.hold("account:alice");
        other.hold("account:bob");
        one.waitFor("account:bob");
        other.waitFor("account:alice");
    }

    @Override
    public void close() {
        clock.close();
        workers.forEach(Worker::close);
    }

    /** A client with one owner id. It remembers its locks, so that it can release them all. */
    private final class Actor {
        private final Worker worker;
        private final long owner = random.nextLong();
        private final List<Worker.Held> held = new CopyOnWriteArrayList<>();

        Actor(DemoService service, int number) {
            worker = connect.apply(service.client(number));
            workers.add(worker);
        }

        /** Tries to acquire the key without waiting, and returns whether it was granted. */
        boolean hold(String key) {
            return acquire(key, 0).join();
        }

        void waitFor(String key) {
            var _ = acquire(key, WAIT_SECONDS).thenRun(this::releaseAll);
        }

        private CompletableFuture<Boolean> acquire(String key, int waitSeconds) {
            return worker.request(key, owner, waitSeconds, LEASE_SECONDS)
                    .thenApply(grant -> grant.isPresent() && held.add(grant.get()));
        }

        void releaseAll() {
            held.forEach(Worker.Held::release);
            held.clear();
        }
    }
}
