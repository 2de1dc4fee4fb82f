package io.ticketing.app.interop;

import io.ticketing.app.localcluster.LeaderWatch;
import io.ticketing.app.localcluster.LocalCluster;
import io.ticketing.observer.ObserverToken;
import java.io.IOException;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Kills nodes of a cluster and starts them again, the leader first and after that any. Never two at once: the next one dies
 * only when all are there and caught up, since a cluster of three without two has no majority, and clients of it learn
 * nothing but that.
 */
final class NodeKiller implements AutoCloseable {
    private static final long PAUSE_SECONDS = 2;
    private static final long DEAD_SECONDS = 1;
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final LocalCluster cluster;
    private final Random random;
    private final AtomicInteger leader = new AtomicInteger(-1);
    private final AtomicInteger kills = new AtomicInteger();
    private final AtomicInteger leaderKills = new AtomicInteger();
    private final FutureTask<Void> killing = new FutureTask<>(this::killOneAfterTheOther);
    private final LeaderWatch leaders;

    private NodeKiller(LocalCluster cluster, Random random) {
        this.cluster = cluster;
        this.random = random;
        this.leaders = LeaderWatch.open(
                cluster.plan().observers(), ObserverToken.NONE, cluster.plan().tls(), (slot, _, _) -> leader.set(slot));
    }

    /** On a cluster that has been started. */
    static NodeKiller start(LocalCluster cluster, Random random) {
        NodeKiller killer = new NodeKiller(cluster, random);
        Thread.ofVirtual().name("node-killer").start(killer.killing);
        return killer;
    }

    private Void killOneAfterTheOther() throws IOException, InterruptedException {
        while (true) {
            cluster.awaitWhole(ObserverToken.NONE, PATIENCE);
            TimeUnit.SECONDS.sleep(PAUSE_SECONDS);
            int leading = leader.get();
            int slot =
                    kills.get() == 0 ? leading : random.nextInt(cluster.plan().size());
            cluster.node(slot).kill();
            kills.incrementAndGet();
            leaderKills.addAndGet(slot == leading ? 1 : 0);
            TimeUnit.SECONDS.sleep(DEAD_SECONDS);
            cluster.node(slot).start();
        }
    }

    int kills() {
        return kills.get();
    }

    /** How many of them hit the node that led. */
    int leaderKills() {
        return leaderKills.get();
    }

    /** Kills no more; fails if it could not go on before, since then less was tried than it seems. */
    void end() throws InterruptedException, ExecutionException {
        killing.cancel(true);
        try {
            killing.get();
        } catch (CancellationException asAsked) {
            // The only way in which it ends well.
        }
    }

    @Override
    public void close() {
        killing.cancel(true);
        leaders.close();
    }
}
