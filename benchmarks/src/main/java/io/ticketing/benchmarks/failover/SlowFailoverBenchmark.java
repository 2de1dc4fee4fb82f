package io.ticketing.benchmarks.failover;

import io.ticketing.app.drills.cluster.LocalCluster;
import io.ticketing.app.drills.cluster.LocalNode;
import io.ticketing.app.drills.cluster.TemporaryCluster;
import io.ticketing.benchmarks.Spread;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Measures the time from killing the leader of three nodes to the first grant, with slow disks and on an overloaded
 * machine. The nodes have the default settings. Run it with {@code ./bench failover [RUNS]}.
 */
final class SlowFailoverBenchmark {
    private static final List<Integer> FLUSH_MILLIS = List.of(100, 250, 500, 1_000, 2_000);
    private static final int BUSY_THREADS = 8;

    /** For how long the cluster is slow before the kill. */
    private static final Duration ONSET = Duration.ofSeconds(2);

    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final int LEASE_SECONDS = 60;

    private final LocalCluster cluster;
    private final int runs;
    private long lastKey;

    private SlowFailoverBenchmark(LocalCluster cluster, int runs) {
        this.cluster = cluster;
        this.runs = runs;
    }

    /** Makes the cluster slow until the result is closed. */
    private interface Hardship {
        Closeable begin() throws IOException;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        try (TemporaryCluster nodes = TemporaryCluster.start(3, WireVersion.V0_4)) {
            new SlowFailoverBenchmark(nodes.cluster(), Integer.parseInt(arguments[0])).run();
        }
    }

    private void run() throws IOException, InterruptedException {
        System.out.printf("seconds from the leader's kill to the first grant, in %d runs%n", runs);
        for (int millis : FLUSH_MILLIS) {
            measure("flushes of " + millis + " ms", 3 + 10 * millis / 1e3, () -> {
                delayFlushes(Duration.ofMillis(millis));
                return () -> delayFlushes(Duration.ZERO);
            });
        }
        measure(BUSY_THREADS + " busy threads", 5, SlowFailoverBenchmark::overload);
    }

    private void measure(String name, double goalSeconds, Hardship hardship) throws IOException, InterruptedException {
        List<Double> seconds = new ArrayList<>();
        for (int run = 0; run < runs; run++) {
            seconds.add(failOver(hardship));
        }
        Spread spread = Spread.of(seconds);
        System.out.printf(
                Locale.ROOT,
                "%-20s %-22s goal %.1f%s%n",
                name,
                spread.format("%.1f"),
                goalSeconds,
                spread.highest() > goalSeconds ? "  MISSED" : "");
    }

    private double failOver(Hardship hardship) throws IOException, InterruptedException {
        LocalNode leader = cluster.node(cluster.awaitCaughtUp(ObserverToken.NONE, PATIENCE));
        double seconds;
        try (NettyTicketingClient client =
                NettyTicketingClient.open(cluster.plan().clientOptions())) {
            awaitGrant(client);
            try (Closeable _ = hardship.begin()) {
                Thread.sleep(ONSET);
                long killedNanos = System.nanoTime();
                leader.kill();
                while (leader.isRunning()) {
                    Thread.sleep(1);
                }
                awaitGrant(client);
                seconds = (System.nanoTime() - killedNanos) / 1e9;
            }
        }
        leader.start();
        return seconds;
    }

    private void awaitGrant(NettyTicketingClient client) throws InterruptedException {
        long startNanos = System.nanoTime();
        while (!(client.acquire(requestForNewKey()).join() instanceof AcquireOutcome.Granted)) {
            if (System.nanoTime() - startNanos > PATIENCE.toNanos()) {
                throw new IllegalStateException("The cluster has granted nothing for " + PATIENCE.toSeconds() + " s.");
            }
            Thread.sleep(10);
        }
    }

    /** A key whose grant was lost stays locked, so each request needs its own. */
    private AcquireRequest requestForNewKey() {
        lastKey++;
        return new AcquireRequest(KeySet.of(Key.of("probe:" + lastKey)), LEASE_SECONDS, LEASE_SECONDS, lastKey);
    }

    private void delayFlushes(Duration delay) throws IOException {
        for (int slot = 0; slot < cluster.plan().size(); slot++) {
            cluster.node(slot).disk().orElseThrow().delayFlushes(delay);
        }
    }

    private static Closeable overload() {
        AtomicBoolean isOver = new AtomicBoolean();
        for (int count = 0; count < BUSY_THREADS; count++) {
            Thread.ofPlatform().daemon().start(() -> {
                while (!isOver.get()) {
                    Thread.onSpinWait();
                }
            });
        }
        return () -> isOver.set(true);
    }
}
