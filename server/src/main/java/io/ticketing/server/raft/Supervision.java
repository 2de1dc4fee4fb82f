package io.ticketing.server.raft;

import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.replica.GrantTimes;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a node's periodic jobs, which monitor Ratis, the disk and the other nodes. It has three threads, because the
 * disk and the other nodes can each block one. A job that throws stops the node. This class is thread-safe.
 */
final class Supervision implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Supervision.class);

    /**
     * The polling interval. Polling is needed because Ratis never reports that there is no leader, and reports only
     * once that this node is the leader.
     */
    private static final long LOOK_MILLIS = 50;

    private static final long DISK_MILLIS = 1_000;
    private static final long HEALTH_MILLIS = 250;
    private static final long STUCK_MILLIS = 10_000;
    private static final long SILENCE_MILLIS = 3_000;
    private static final long HAND_OVER_AGAIN_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int THREADS = 3;

    private final int slot;
    private final boolean isSingleServer;
    private final int configuredNodes;
    private final long electionMillis;
    private final StatusReader status;
    private final NodeParts parts;
    private final IntConsumer handOverTo;
    private final Watchdog watchdog;
    private final HealthProblemLog log = new HealthProblemLog();
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(
            THREADS,
            Thread.ofPlatform().daemon().name("ticketing-raft-supervision-", 0).factory());
    private long handOverNanos;

    Supervision(ClusterConfig cluster, StatusReader status, NodeParts parts, IntConsumer handOverTo) {
        this.slot = cluster.slot();
        this.isSingleServer = cluster.isSingleServer();
        this.configuredNodes = cluster.nodes().size();
        this.electionMillis = cluster.timing().electionTimeoutMaxMillis();
        this.status = status;
        this.parts = parts;
        this.handOverTo = handOverTo;
        this.watchdog = new Watchdog(Math.max(STUCK_MILLIS, 10 * electionMillis) / LOOK_MILLIS);
        this.handOverNanos = parts.nanoTime().getAsLong();
    }

    void start() {
        every(LOOK_MILLIS, this::lookAtLog);
        every(LOOK_MILLIS, () -> parts.peers().look(status));
        every(DISK_MILLIS, this::checkDisk);
        every(HEALTH_MILLIS, this::checkHealth);
        every(HEALTH_MILLIS, this::markGrants);
    }

    private void every(long millis, Runnable job) {
        var _ = threads.scheduleWithFixedDelay(() -> run(job), 0, millis, TimeUnit.MILLISECONDS);
    }

    private void run(Runnable job) {
        try {
            job.run();
        } catch (RuntimeException | Error failure) {
            // A closed log throws on every query. lookAtLog reports why it has closed.
            if (status.isAlive()) {
                parts.end().died(Thread.currentThread(), failure);
            }
        }
    }

    private void lookAtLog() {
        boolean leads = status.isReadyLeader();
        parts.leadership().ready(leads);
        parts.leadership().leaderIs(status.leaderSlot());
        Participation own = parts.participation();
        if (leads && !own.votes()) {
            // This happens if the part of the log received so far names this node as the only member. Ratis then elects
            // it without requesting any vote.
            parts.end()
                    .removed("This node lost its leader while it was catching up. Empty its data directory and start"
                            + " it again.");
        } else if (leads) {
            own.caughtUp();
        }
        if (status.isAlive()) {
            boolean needsLeader = status.takesPartInElections() && status.leaderSlot() != slot;
            watchdog.look(needsLeader, own.messages(), status.term() <= status.storedTerm())
                    .ifPresent(parts.end()::failed);
        } else if (own.wasToldToLeave() || (own.votes() && status.isLeftOut())) {
            parts.end().removed(Removal.TAKEN_OUT);
        } else {
            parts.end().failed("This server's log has stopped." + NodeEnd.AFTER_FAILURE);
        }
    }

    private void checkDisk() {
        parts.disk().measure();
        saveGrantAges();
    }

    private void saveGrantAges() {
        markGrants();
        try {
            if (parts.replica().holderCount() > 0) {
                parts.grantAges().write(parts.replica().grantTimes());
            }
        } catch (IOException failed) {
            LOG.debug("Cannot write the ages of grants: {}", failed.toString());
        }
    }

    /**
     * Records that all grants so far were made by now. The token is read before the clock, so that the time is never
     * before the token's grant.
     */
    private void markGrants() {
        long highestToken = parts.replica().highestToken();
        long nowNanos = parts.nanoTime().getAsLong();
        parts.replica().learn(GrantTimes.upTo(highestToken, nowNanos), nowNanos);
    }

    private void checkHealth() {
        long nowNanos = parts.nanoTime().getAsLong();
        NodeHealth health = health();
        log.tell(findings(health), nowNanos);
        if (nowNanos - handOverNanos >= 0) {
            Successor.ofSlow(health.status(), health.disk(), parts.peers().latest(), electionMillis)
                    .ifPresent(successor -> {
                        LOG.warn(
                                "This node's disk takes {} ms to flush, so it transfers leadership to the node at"
                                        + " slot {}.",
                                TimeUnit.NANOSECONDS.toMillis(health.disk().flushNanos()),
                                successor);
                        handOverNanos = nowNanos + HAND_OVER_AGAIN_NANOS;
                        handOverTo.accept(successor);
                    });
        }
    }

    NodeHealth health() {
        Set<Integer> members = status.members().keySet();
        int self = parts.participation().votes() && members.contains(slot) ? 1 : 0;
        return new NodeHealth(
                status.read(),
                members.size(),
                members.stream().filter(member -> member >= configuredNodes).toList(),
                self + (int) parts.peers().latest().votersAmong(members),
                parts.peers().whyNoVote(),
                parts.participation().behindNanos(),
                parts.disk().state());
    }

    List<HealthProblem> findings(NodeHealth health) {
        return isSingleServer ? health.diskFindings() : health.findings(Math.max(SILENCE_MILLIS, 2 * electionMillis));
    }

    /** Stops scheduling jobs. */
    void stop() {
        threads.shutdown();
    }

    /** Waits for running jobs, so that nothing writes to the data directory after this returns. */
    @Override
    public void close() {
        threads.close();
        saveGrantAges();
    }
}
