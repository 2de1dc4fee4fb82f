package io.ticketing.app.system.interop;

import io.ticketing.app.drills.cluster.LeaderWatch;
import io.ticketing.app.drills.cluster.LocalCluster;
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
 * Kills and restarts the nodes of a cluster, first the leader and then any node. It kills the next node only after all
 * have caught up, because without a majority the clients would exercise nothing but an outage.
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

    /** Starts to kill nodes of a running cluster. */
    static NodeKiller start(LocalCluster cluster, Random random) {
        NodeKiller killer = new NodeKiller(cluster, random);
        Thread.ofVirtual().name("node-killer").start(killer.killing);
        return killer;
    }

    private Void killOneAfterTheOther() throws IOException, InterruptedException {
        while (true) {
            cluster.awaitCaughtUp(ObserverToken.NONE, PATIENCE);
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

    /** Returns how many kills hit the leader. */
    int leaderKills() {
        return leaderKills.get();
    }

    /**
     * Stops killing nodes. Throws if the killing had failed earlier, because the test then covered less than it seems.
     */
    void end() throws InterruptedException, ExecutionException {
        killing.cancel(true);
        try {
            killing.get();
        } catch (CancellationException asAsked) {
            // Cancellation is the only normal way for the task to end.
        }
    }

    @Override
    public void close() {
        killing.cancel(true);
        leaders.close();
    }
}
