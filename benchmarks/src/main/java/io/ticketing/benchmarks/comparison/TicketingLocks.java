package io.ticketing.benchmarks.comparison;

import io.ticketing.app.localcluster.ClusterPlan;
import io.ticketing.app.localcluster.LocalCluster;
import io.ticketing.app.localcluster.NodeEvents;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.client.OwnerSource;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** Runs three Ticketing nodes in separate processes, with their logs synced to disk. */
final class TicketingLocks implements ComparedLocks {
    private static final int FIRST_PORT = 23_225;
    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(90);
    private static final int WAIT_SECONDS = 30;
    private static final int LEASE_SECONDS = 30;

    private final LocalCluster cluster;
    private final NettyTicketingClient client;
    private final OwnerSource owners = new OwnerSource(new Random());
    private final List<KeySet> keys = IntStream.range(0, ContendedLoad.KEYS)
            .mapToObj(i -> KeySet.of(Key.of("bench-" + i)))
            .toList();

    private TicketingLocks(LocalCluster cluster, NettyTicketingClient client) {
        this.cluster = cluster;
        this.client = client;
    }

    /** Starts the nodes, and returns when all have joined the cluster. */
    static TicketingLocks open(Path directory) throws IOException, InterruptedException {
        IdentityFingerprint fingerprint = IdentityFingerprint.parse("5".repeat(64));
        ClusterPlan plan = new ClusterPlan(3, List.of(WireVersion.V0_4), FIRST_PORT, directory, fingerprint);
        LocalCluster cluster = new LocalCluster(plan, new NodeEvents() {});
        cluster.start();
        cluster.awaitCaughtUp(ObserverToken.NONE, STARTUP_TIMEOUT);
        return new TicketingLocks(cluster, NettyTicketingClient.open(plan.clientOptions()));
    }

    @Override
    public String name() {
        return "Ticketing, 3 nodes, synced to disk";
    }

    @Override
    public long acquire(int key) throws InterruptedException {
        AcquireRequest request = new AcquireRequest(keys.get(key), WAIT_SECONDS, LEASE_SECONDS, owners.next());
        AcquireOutcome outcome = ComparedLocks.await(client.acquire(request));
        if (outcome instanceof AcquireOutcome.Granted granted) {
            return granted.fencingToken();
        }
        throw new IllegalStateException("Not granted: " + outcome);
    }

    @Override
    public void release(int key, long fencingToken) throws InterruptedException {
        ReleaseOutcome outcome = ComparedLocks.await(client.release(new ReleaseRequest(keys.get(key), fencingToken)));
        if (!(outcome instanceof ReleaseOutcome.Released)) {
            throw new IllegalStateException("Not released: " + outcome);
        }
    }

    @Override
    public void close() {
        client.close();
        cluster.close();
    }
}
