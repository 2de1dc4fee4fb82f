package io.ticketing.benchmarks.restart;

import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.app.drills.cluster.LeaderWatch;
import io.ticketing.app.drills.cluster.LocalCluster;
import io.ticketing.app.drills.cluster.LocalNode;
import io.ticketing.app.drills.cluster.NodeEvents;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ClientOptions;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/**
 * Measures how long a killed node of a three-node cluster needs from its restart until it has applied everything that
 * the others committed. Run it with {@code ./bench restart [MILLIONS|held]}.
 *
 * <p>With a number N, it measures after N thousand operations, and again after N million. With {@code held}, it
 * measures with a million held keys, and also times a failover and a node that has lost its data.
 */
final class RestartBenchmark {
    private static final int FIRST_PORT = 23_325;
    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(90);
    private static final int RESTARTS = 5;
    private static final int FAILOVERS = 3;
    private static final int BATCH_SIZE = 1_000;
    private static final int MAX_LEASE_SECONDS = 250;
    private static final long MILLION = 1_000_000;
    /**
     * The log of this many operations is larger than a snapshot of a million keys, so every node writes a snapshot
     * during the load.
     */
    private static final long OPERATIONS_FOR_A_SNAPSHOT = MILLION;

    private final LocalCluster cluster;
    private final ClientOptions client;

    private RestartBenchmark(Path directory) {
        IdentityFingerprint fingerprint = IdentityFingerprint.parse("5".repeat(64));
        ClusterPlan plan = new ClusterPlan(3, List.of(WireVersion.V0_4), FIRST_PORT, directory, fingerprint);
        cluster = new LocalCluster(plan, new NodeEvents() {});
        client = plan.clientOptions();
    }

    public static void main(String[] arguments) throws Exception {
        Path directory = Files.createTempDirectory("ticketing-bench-");
        System.out.println("The nodes' data is in " + directory + ". Delete it when you no longer need it.");
        new RestartBenchmark(directory).run(arguments.length == 0 ? "10" : arguments[0]);
    }

    private void run(String mode) throws IOException, InterruptedException {
        try (cluster) {
            cluster.start();
            cluster.awaitCaughtUp(ObserverToken.NONE, STARTUP_TIMEOUT);
            if (mode.equals("held")) {
                long firstLeaseEnds = System.nanoTime() + TimeUnit.SECONDS.toNanos(MAX_LEASE_SECONDS);
                // The server allows a million keys, and the load needs some of them.
                hold(0, MILLION - BATCH_SIZE);
                load(OPERATIONS_FOR_A_SNAPSHOT);
                hold(MILLION - BATCH_SIZE, MILLION);
                report("with 1,000,000 held keys");
                failOver();
                restartWithoutData(cluster.node(0));
                if (System.nanoTime() > firstLeaseEnds) {
                    throw new IllegalStateException(
                            "Leases expired during the run, so its results are invalid. Try a quieter machine.");
                }
            } else {
                long operations = Long.parseLong(mode) * MILLION;
                load(operations / 1_000);
                report("after %,d acquires and releases".formatted(operations / 1_000));
                load(operations - operations / 1_000);
                report("after %,d acquires and releases".formatted(operations));
            }
        }
    }

    private void hold(long from, long until) {
        try (NettyTicketingClient open = NettyTicketingClient.open(client)) {
            for (long first = from; first < until; first += BATCH_SIZE) {
                var outcomes = LongStream.range(first, first + BATCH_SIZE)
                        .mapToObj(i -> open.acquire(
                                new AcquireRequest(KeySet.of(Key.of("orders/" + i)), 30, MAX_LEASE_SECONDS, i + 1)))
                        .toList();
                for (var outcome : outcomes) {
                    if (!(outcome.join() instanceof AcquireOutcome.Granted)) {
                        throw new IllegalStateException("Not granted: " + outcome.join());
                    }
                }
            }
        }
    }

    private void load(long operations) throws InterruptedException {
        try (NettyTicketingClient open = NettyTicketingClient.open(client)) {
            long start = System.nanoTime();
            Duration longestGap = UncontendedLoad.run(open, operations);
            System.out.printf(
                    "%,d acquires and releases in %.0f s, at most %,d ms without a grant%n",
                    operations, (System.nanoTime() - start) / 1e9, longestGap.toMillis());
        }
    }

    private void report(String when) throws IOException, InterruptedException {
        List<Long> millis = new ArrayList<>();
        for (int i = 0; i < RESTARTS; i++) {
            millis.add(restart(cluster.node(i % cluster.plan().size())));
        }
        System.out.printf(
                "%s a killed node was back and had caught up in %s ms, median %,d ms%n",
                when, millis, millis.stream().sorted().toList().get(RESTARTS / 2));
    }

    /**
     * Measures the time from killing the leader to the next leader's first answer, which includes building its lock
     * table. The probe is the release of a key that nobody holds: it goes through the log, and works although the table
     * is full.
     */
    private void failOver() throws IOException, InterruptedException {
        List<Long> millis = new ArrayList<>();
        ReleaseRequest probe = new ReleaseRequest(KeySet.of(Key.of("probe")), 1);
        try (NettyTicketingClient open = NettyTicketingClient.open(client)) {
            for (int i = 0; i < FAILOVERS; i++) {
                LocalNode leader = leader();
                long start = System.nanoTime();
                kill(leader);
                while (!(open.release(probe).join() instanceof ReleaseOutcome.NotCurrent)) {
                    Thread.sleep(1);
                }
                millis.add((System.nanoTime() - start) / 1_000_000);
                var _ = restart(leader);
            }
        }
        System.out.printf("after a killed leader the next answered in %s ms%n", millis);
    }

    private LocalNode leader() {
        CompletableFuture<Integer> slot = new CompletableFuture<>();
        try (LeaderWatch _ = LeaderWatch.open(
                cluster.plan().observers(),
                ObserverToken.NONE,
                cluster.plan().tls(),
                (leads, _, _) -> slot.complete(leads))) {
            return cluster.node(slot.join());
        }
    }

    /** Restarts the node without its data, so that it needs the leader's snapshot. */
    private void restartWithoutData(LocalNode node) throws IOException, InterruptedException {
        kill(node);
        Path directory = cluster.plan().directory();
        Files.move(directory.resolve("node-" + node.slot()), directory.resolve("lost"));
        System.out.printf("a node without its data had caught up in %,d ms%n", restart(node));
    }

    private static void kill(LocalNode node) throws InterruptedException {
        node.kill();
        while (node.isRunning()) {
            Thread.sleep(1);
        }
    }

    private long restart(LocalNode node) throws IOException, InterruptedException {
        kill(node);
        long start = System.nanoTime();
        node.start();
        cluster.awaitCaughtUp(ObserverToken.NONE, STARTUP_TIMEOUT);
        return (System.nanoTime() - start) / 1_000_000;
    }
}
