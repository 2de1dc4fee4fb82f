package io.ticketing.app.drills.demo;

import io.ticketing.client.ReleaseRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The demo's scripted incidents in which clients misbehave. Each lasts until the demo ends or an operator releases the
 * blocking lock.
 */
final class ClientIncidents {
    /** The seconds of normal work before an incident begins. */
    private static final int CALM_SECONDS = 5;

    private static final int HOUR = 3_600;

    private ClientIncidents() {}

    static void hangingHolder(StoryRun play) throws IOException {
        String key = "payment:settle";
        for (int i = 1; i <= 12; i++) {
            Worker billing = play.worker(DemoService.BILLING, i);
            play.repeat(0, 3_000, () -> billing.work(key, 120, HOUR, play.between(40, 80)));
        }
        Worker hanging = play.worker(DemoService.BILLING, 0);
        play.after(2 * CALM_SECONDS, () -> hanging.acquire(key, 120, HOUR));
    }

    static void hotKey(StoryRun play) throws IOException {
        for (int i = 0; i < 20; i++) {
            Worker checkout = play.worker(DemoService.CHECKOUT, i);
            play.repeat(CALM_SECONDS, 100, () -> checkout.work("inventory:sku-4711", 60, 30, play.between(250, 350)));
        }
    }

    /** Runs a job with a lease of 3 s. Every third run takes 5 s. */
    static void leaseOverrun(StoryRun play) throws IOException {
        AtomicInteger runs = new AtomicInteger();
        for (int i = 0; i < 2; i++) {
            Worker billing = play.worker(DemoService.INVOICING, i);
            play.repeat(
                    0,
                    500,
                    () -> billing.work("billing:invoice-run", 30, 3, runs.incrementAndGet() % 3 == 0 ? 5_000 : 1_000));
        }
    }

    static void deadHolder(StoryRun play) throws IOException {
        int shards = 200;
        Worker crashing = play.worker(DemoService.SHARD_WORKER, 0);
        play.after(0, () -> {
            for (int shard = 0; shard < shards; shard++) {
                crashing.acquire(shardKey(shard), 5, HOUR);
            }
            Thread.sleep(Duration.ofSeconds(CALM_SECONDS));
            crashing.close();
        });
        for (int i = 1; i <= 4; i++) {
            Worker successor = play.worker(DemoService.SHARD_WORKER, i);
            play.repeat(
                    CALM_SECONDS + 2, 500, () -> successor.work(shardKey(play.between(0, shards - 1)), 10, HOUR, 500));
        }
    }

    private static String shardKey(int shard) {
        return String.format(Locale.ROOT, "shard:%03d", shard);
    }

    /**
     * Breaks the connection between a grant and its reply, so that the client library retries the request with the same
     * owner.
     */
    static void orphanedGrant(StoryRun play) throws IOException {
        Worker fulfilment = play.worker(DemoService.FULFILMENT, 0);
        AtomicInteger orders = new AtomicInteger(7_000);
        play.repeat(0, 200, () -> {
            int order = orders.incrementAndGet();
            if (order % 1_000 == 20) {
                fulfilment.loseNextReply();
            }
            fulfilment.work("order:" + order, HOUR, 600, play.between(30, 90));
        });
    }

    static void starvation(StoryRun play) throws IOException {
        String key = "report:export";
        for (int i = 0; i < 2; i++) {
            Worker waiting = play.worker(DemoService.REPORTING, i);
            play.repeat(0, 20, () -> waiting.work(key, 30, 10, 1_000));
        }
        for (int i = 2; i < 5; i++) {
            Worker polling = play.worker(DemoService.REPORTING, i);
            play.repeat(CALM_SECONDS, 100, () -> polling.work(key, 0, 10, 1_000));
        }
    }

    static void leak(StoryRun play) throws IOException {
        Worker forgetful = play.worker(DemoService.ORDER_API, 0);
        AtomicInteger orders = new AtomicInteger(100_000);
        play.repeat(0, 65, () -> forgetful.acquire("order:" + orders.incrementAndGet(), 5, HOUR));
    }

    static void deadlock(StoryRun play) throws IOException {
        CountDownLatch bothHold = new CountDownLatch(2);
        Worker one = play.worker(DemoService.TRANSFERS, 0);
        Worker other = play.worker(DemoService.TRANSFERS, 1);
        play.after(CALM_SECONDS, () -> transfer(one, "account:alice", "account:bob", bothHold));
        play.after(CALM_SECONDS, () -> transfer(other, "account:bob", "account:alice", bothHold));
    }

    private static void transfer(Worker worker, String from, String to, CountDownLatch bothHold)
            throws InterruptedException {
        Optional<ReleaseRequest> first = worker.acquire(from, HOUR, HOUR);
        bothHold.countDown();
        bothHold.await();
        worker.work(to, HOUR, HOUR, 50);
        if (first.isPresent()) {
            worker.release(first.get());
        }
    }

    /** Makes 100 threads compete for one key, although the demo's server allows only 64 waiters for a key. */
    static void capacity(StoryRun play) throws IOException {
        for (int i = 0; i < 4; i++) {
            Worker mailer = play.worker(DemoService.MAILER, i);
            for (int thread = 0; thread < 25; thread++) {
                play.repeat(CALM_SECONDS, 300, () -> mailer.work("mail:send", 60, 30, play.between(30, 70)));
            }
        }
    }

    /**
     * Lets leases expire on purpose. That is healthy, but it exceeds the default alarm threshold
     * {@code expiries>10/min}.
     */
    static void threshold(StoryRun play) throws IOException {
        Worker notifier = play.worker(DemoService.NOTIFIER, 0);
        play.repeat(0, 500, () -> notifier.acquire("notified:user-" + play.between(1, 100_000), 0, 2));
    }
}
