package io.ticketing.server.raft;

import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.replica.GrantTimes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import org.apache.ratis.util.function.CheckedSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a node's periodic jobs, which monitor Ratis, the disk and the other nodes. A job that throws stops the node.
 * This class is thread-safe.
 */
final class NodeMonitor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeMonitor.class);

    /**
     * The polling interval. Polling is needed because Ratis never reports that there is no leader, and reports only
     * once that this node is the leader.
     */
    private static final long POLL_MILLIS = 50;

    private static final long DISK_MILLIS = 1_000;
    private static final long HEALTH_MILLIS = 250;
    private static final long STUCK_MILLIS = 10_000;
    private static final long SILENCE_MILLIS = 3_000;

    /** The early election keeps one thread. A slow disk can block four more and a slow peer one. */
    private static final int THREADS = 7;

    private final NodeFiles files;
    private final CommitMark mark;
    private final int slot;
    private final boolean isSingleServer;
    private final int configuredNodes;
    private final long electionMillis;
    private final StatusReader status;
    private final RaftNodeComponents components;
    private final SlowDiskHandover handover;
    private final IntConsumer handOverTo;
    private final Watchdog watchdog;
    private final SlownessMeter slowness;
    private final HealthProblemLog log = new HealthProblemLog();
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(
            THREADS,
            Thread.ofPlatform().daemon().name("ticketing-raft-supervision-", 0).factory());

    NodeMonitor(ClusterConfig cluster, StatusReader status, RaftNodeComponents components, IntConsumer handOverTo) {
        this.files = NodeFiles.of(cluster);
        this.mark = new CommitMark(cluster.dataDirectory());
        this.slot = cluster.slot();
        this.isSingleServer = cluster.isSingleServer();
        this.configuredNodes = cluster.nodes().size();
        this.electionMillis = cluster.timing().electionTimeoutMaxMillis();
        this.status = status;
        this.components = components;
        this.handOverTo = handOverTo;
        this.watchdog = new Watchdog(Math.max(STUCK_MILLIS, 10 * electionMillis) / POLL_MILLIS);
        this.slowness = new SlownessMeter(status, components);
        this.handover = new SlowDiskHandover(electionMillis);
    }

    void start(EarlyElection election) {
        every(POLL_MILLIS, this::checkRaft);
        every(POLL_MILLIS, () -> components.peers().poll(status));
        // This job does its own waiting, because a closed connection must wake it at once.
        every(1, election::watch);
        every(DISK_MILLIS, () -> components.disk().measure(this::restoreFiles));
        every(DISK_MILLIS, this::saveGrantAges);
        every(HEALTH_MILLIS, this::checkHealth);
        every(HEALTH_MILLIS, this::markGrants);
        every(HEALTH_MILLIS, this::checkFiles);
    }

    /** Keeps the directory locked and claimed, even if its files are deleted. */
    void keep(DataDirectory directory) {
        every(DISK_MILLIS, () -> {
            if (components.guard().check().isEmpty()) {
                restore(directory::writeMissingFiles);
            }
        });
    }

    private void every(long millis, Runnable job) {
        var _ = threads.scheduleWithFixedDelay(() -> run(job), 0, millis, TimeUnit.MILLISECONDS);
    }

    private void run(Runnable job) {
        try {
            job.run();
        } catch (RuntimeException | Error failure) {
            // Ignore the failure if the Raft log has closed, because a closed log throws on every query. checkRaft
            // reports why the log has closed.
            if (status.isAlive()) {
                components.fatalErrors().died(Thread.currentThread(), failure);
            }
        }
    }

    private void checkRaft() {
        boolean leads = status.isReadyLeader();
        components.leadership().ready(leads);
        components.leadership().leaderChanged(status.leaderSlot());
        RaftSafetyRules own = components.safetyRules();
        if (leads && !own.isVoter()) {
            // Ratis elects a node without any vote if it is restarted with a part of the log that names it as the only
            // member, and no leader reaches it.
            components
                    .fatalErrors()
                    .removed("This node lost its leader while it was catching up. Empty its data directory and start"
                            + " it again.");
        } else if (leads) {
            own.caughtUp();
        }
        if (status.isAlive()) {
            boolean needsLeader = own.isVoter() && status.takesPartInElections() && status.leaderSlot() != slot;
            slowness.measure();
            // Ratis' timer can sleep twice before it starts an election.
            watchdog.allow(2L * components.timeouts().ofCandidate(status.term()).maxMillis() / POLL_MILLIS);
            watchdog.check(needsLeader, own.activityCount(), status.term(), status.storedTerm())
                    .ifPresent(components.fatalErrors()::failed);
        } else if (own.wasShutdownRequested() || (own.isVoter() && status.isLeftOut())) {
            components.fatalErrors().removed(RemovalDetector.REMOVED);
        } else {
            components.fatalErrors().failed("This server's log has stopped." + FatalErrorHandler.AFTER_FAILURE);
        }
    }

    private void checkFiles() {
        if (components.guard().check().isEmpty()) {
            raiseMark();
        }
    }

    private void raiseMark() {
        // Read the commit index first, because only a truncation that began earlier can touch the entries up to it.
        long committed = status.commitIndex();
        try {
            mark.raiseTo(Math.min(committed, components.guard().indexOnDisk()));
        } catch (IOException failed) {
            LOG.debug("Cannot record how far the log reaches: {}", failed.toString());
        }
    }

    /** Writes missing files again, and returns whether the data directory is still this node's. */
    private boolean restoreFiles() {
        boolean isIntact = components.guard().check().isEmpty();
        if (isIntact) {
            restore(components.safetyRules()::writeMissingFiles);
            restore(() -> components.machine().writeMissingFiles(files));
        }
        return isIntact;
    }

    private static void restore(CheckedSupplier<List<Path>, IOException> writer) {
        try {
            for (Path file : writer.get()) {
                LOG.warn(
                        "{} was missing, and the server has written it again. Keep clean-up jobs away from the data"
                                + " directory.",
                        file);
            }
        } catch (IOException failed) {
            LOG.debug("Cannot write a missing file again: {}", failed.toString());
        }
    }

    private void saveGrantAges() {
        markGrants();
        try {
            if (components.replica().holderCount() > 0
                    && components.guard().loss().isEmpty()) {
                components.grantAges().write(components.replica().grantTimes());
            }
        } catch (IOException failed) {
            LOG.debug("Cannot write the ages of grants: {}", failed.toString());
        }
    }

    /**
     * Records the current time as an upper bound for the time of all grants so far. The highest fencing token is read
     * before the clock, so that the recorded time is never before that token's grant.
     */
    private void markGrants() {
        long highestToken = components.replica().highestToken();
        long nowNanos = components.nanoTime().getAsLong();
        components.replica().mergeGrantTimes(GrantTimes.upTo(highestToken, nowNanos), nowNanos);
    }

    private void checkHealth() {
        long nowNanos = components.nanoTime().getAsLong();
        NodeHealth health = health();
        log.update(problems(health), nowNanos);
        handover.successor(health.status(), health.disk(), components.peers().latest(), nowNanos)
                .ifPresent(successor -> {
                    LOG.warn(
                            "This node's disk takes {} ms to flush, so it transfers leadership to the node at slot {}.",
                            TimeUnit.NANOSECONDS.toMillis(health.disk().flushNanos()),
                            successor);
                    handOverTo.accept(successor);
                });
    }

    NodeHealth health() {
        Set<Integer> members = status.members().keySet();
        int self = components.safetyRules().isVoter() && members.contains(slot) ? 1 : 0;
        return new NodeHealth(
                status.read(components.peers()::silenceMillis),
                members.size(),
                members.stream().filter(member -> member >= configuredNodes).toList(),
                self + (int) components.peers().latest().votersAmong(members),
                components.peers().nonVoterReason(),
                components.safetyRules().behindNanos(),
                components.disk().state());
    }

    List<HealthProblem> problems(NodeHealth health) {
        return isSingleServer ? health.diskProblems() : health.problems(Math.max(SILENCE_MILLIS, 2 * electionMillis));
    }

    /** Stops scheduling jobs. */
    void stop() {
        threads.shutdown();
    }

    /** Waits for running jobs, so that nothing writes to the data directory after this returns. */
    @Override
    public void close() {
        threads.close();
        raiseMark();
        saveGrantAges();
    }
}
