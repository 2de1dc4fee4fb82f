package io.ticketing.app.bench;

import io.ticketing.app.localcluster.ClusterPlan;
import io.ticketing.app.localcluster.LocalCluster;
import io.ticketing.app.localcluster.LocalNode;
import io.ticketing.app.localcluster.NodeEvents;
import io.ticketing.client.ClientOptions;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.WireVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * How long a node of three needs, from its start after a kill -9 until it has applied all that the others had committed, when the
 * cluster has taken so many acquires and releases: after a thousandth of them and after all. Not a test: run {@code ./bench restart}.
 */
final class RestartBenchmark {
    private static final int FIRST_PORT = 23_325;
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final int RESTARTS = 5;
    private static final long MILLION = 1_000_000;

    private final LocalCluster cluster;
    private final ClientOptions client;

    private RestartBenchmark(Path directory) {
        IdentityFingerprint fingerprint = IdentityFingerprint.parse("5".repeat(64));
        ClusterPlan plan = new ClusterPlan(3, List.of(WireVersion.V0_4), FIRST_PORT, directory, fingerprint);
        cluster = new LocalCluster(plan, new NodeEvents() {});
        client = ClientOptions.to(plan.client(0)).withAddresses(plan.clients()).withIdentity(Optional.of(fingerprint));
    }

    public static void main(String[] arguments) throws Exception {
        long millions = arguments.length == 0 ? 10 : Long.parseLong(arguments[0]);
        Path directory = Files.createTempDirectory("ticketing-bench-");
        System.out.println("The nodes' data is in " + directory + "; remove it when you have seen it.");
        new RestartBenchmark(directory).run(millions * MILLION);
    }

    private void run(long operations) throws IOException, InterruptedException {
        try (cluster) {
            cluster.start();
            cluster.awaitWhole(ObserverToken.NONE, PATIENCE);
            load(operations / 1_000);
            report(operations / 1_000);
            load(operations - operations / 1_000);
            report(operations);
        }
    }

    private void load(long operations) throws InterruptedException {
        try (NettyTicketingClient open = NettyTicketingClient.open(client)) {
            long start = System.nanoTime();
            ManyKeys.run(open, operations);
            System.out.printf("%,d acquires and releases in %.0f s%n", operations, (System.nanoTime() - start) / 1e9);
        }
    }

    private void report(long operations) throws IOException, InterruptedException {
        List<Long> millis = new ArrayList<>();
        for (int i = 0; i < RESTARTS; i++) {
            millis.add(restart(cluster.node(i % cluster.plan().size())));
        }
        System.out.printf(
                "after %,d acquires and releases a killed node was back and had caught up in %s ms, median %,d ms%n",
                operations, millis, millis.stream().sorted().toList().get(RESTARTS / 2));
    }

    private long restart(LocalNode node) throws IOException, InterruptedException {
        node.kill();
        while (node.isRunning()) {
            Thread.sleep(1);
        }
        long start = System.nanoTime();
        node.start();
        cluster.awaitWhole(ObserverToken.NONE, PATIENCE);
        return (System.nanoTime() - start) / 1_000_000;
    }
}
