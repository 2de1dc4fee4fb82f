package io.ticketing.server;

import io.ticketing.server.cluster.ClusterLoop;
import io.ticketing.server.cluster.DecisionLog;
import io.ticketing.server.cluster.Durability;
import io.ticketing.server.cluster.ExpiryRule;
import io.ticketing.server.cluster.TokenFloor;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.loop.Clocks;
import io.ticketing.server.loop.LoopThread;
import io.ticketing.server.raft.DataDirectory;
import io.ticketing.server.raft.RaftEventListener;
import io.ticketing.server.raft.RaftNode;
import io.ticketing.server.raft.RaftNodeFactory;
import io.ticketing.server.replica.LogEntry;
import io.ticketing.server.replica.Replica;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Connects the loop that handles lock requests to a Raft log on disk, so that every change to the locks is stored.
 * Cluster nodes use this class, and so does a single server with a data directory. This class is thread-safe.
 */
final class LoggedLocks {
    private static final Logger LOG = LoggerFactory.getLogger(LoggedLocks.class);

    private final ClusterConfig cluster;
    private final Clocks clocks;
    private final LoopThread thread;
    private final Replica replica = new Replica();
    private final ClusterLoop loop;
    private final CompletableFuture<Void> firstLeadership = new CompletableFuture<>();
    private final CompletableFuture<String> broken = new CompletableFuture<>();
    private volatile boolean closing;
    private volatile @Nullable RaftNode raft;
    private volatile @Nullable DataDirectory directory;
    private volatile Optional<String> loss = Optional.empty();
    private volatile boolean isUnsafeToRestart;

    LoggedLocks(ClusterConfig cluster, LockLimits limits, LoopThread thread, Clocks clocks) {
        this.cluster = cluster;
        this.clocks = clocks;
        TokenFloor floor = TokenFloor.of(cluster.consecutiveTokens(), clocks);
        ExpiryRule expiry = cluster.isSingleServer() ? ExpiryRule.LAZY : ExpiryRule.AT_ONCE;
        Durability durability = cluster.isPlainServer() ? Durability.LONG_LEASES : Durability.EVERY_LEASE;
        this.thread = thread;
        this.loop = new ClusterLoop(
                limits, floor, expiry, durability, cluster.slot(), replica, new Log(), thread, clocks.nanoTime());
        var _ = loop.broken().thenAccept(broken::complete);
    }

    ClusterLoop loop() {
        return loop;
    }

    Replica replica() {
        return replica;
    }

    /** Returns the Raft log, or empty if it has not been opened yet. The log may already be closed again. */
    Optional<RaftNode> log() {
        return Optional.ofNullable(raft);
    }

    /**
     * Locks the data directory.
     *
     * @throws IOException with a message for the user
     */
    synchronized void lockDirectory() throws IOException {
        directory = DataDirectory.open(cluster);
    }

    /**
     * Opens the log in the locked data directory.
     *
     * @throws IOException with a message for the user
     */
    synchronized void open() throws IOException {
        RaftNode started = RaftNodeFactory.start(cluster, replica, new Events(), clocks.nanoTime());
        raft = started;
        started.keep(Objects.requireNonNull(directory));
    }

    /** Returns a future that completes when this server first becomes leader, after it has applied the whole log. */
    CompletionStage<Void> firstLeadership() {
        return firstLeadership;
    }

    /**
     * Returns a future that completes with a message for the user if request handling or the Raft log fails fatally.
     */
    CompletionStage<String> broken() {
        return broken;
    }

    /** See {@link TicketingServer#isUnsafeToRestart}. */
    boolean isUnsafeToRestart() {
        return isUnsafeToRestart;
    }

    /** See {@link ServingMode#prepareToStop}. */
    void prepareToStop() {
        log().filter(log -> log.isOpen() && !log.hasLostFiles()).ifPresent(log -> {
            drain().join();
            log.prepareToStop();
        });
    }

    /** Drains the loop. The future also completes if the log fails or takes too long. */
    private CompletableFuture<Void> drain() {
        CompletableFuture<Void> drained = new CompletableFuture<>();
        loop.execute(() -> {
            var _ = loop.drain().thenAccept(drained::complete);
        });
        return drained.runAfterEither(broken, () -> {})
                .orTimeout(RaftEventListener.DRAIN_MILLIS, TimeUnit.MILLISECONDS)
                .exceptionally(_ -> {
                    LOG.warn(
                            "The last changes were not committed within {} ms, so their clients may get no reply. A key"
                                    + " that was granted among them can stay locked until its lease ends.",
                            RaftEventListener.DRAIN_MILLIS);
                    return null;
                });
    }

    /** Closes the log. If that finds its files lost, it completes {@link #broken}. */
    synchronized void close() {
        if (closing) {
            return;
        }
        closing = true;
        log().ifPresent(RaftNode::close);
        // Whatever deleted the files may have been still at work, and have deleted the first note too.
        loss.ifPresent(this::banStart);
        if (directory != null) {
            try {
                directory.close();
            } catch (IOException failed) {
                LOG.warn("Cannot close the data directory {}: {}", cluster.dataDirectory(), failed.getMessage());
            }
        }
    }

    private String banStart(String cause) {
        DataDirectory.Ban ban = Objects.requireNonNull(directory).banStart(cause);
        isUnsafeToRestart = !ban.isInForce();
        return ban.sentence();
    }

    /** Stands in for the Raft log, which is opened after the loop has been created. */
    private final class Log implements DecisionLog {
        @Override
        public void propose(LogEntry entry, Consumer<Failure> failed) {
            log().ifPresentOrElse(log -> log.propose(entry, failed), () -> failed.accept(Failure.REFUSED));
        }

        @Override
        public void confirmLeadership(Consumer<Boolean> answer) {
            log().ifPresentOrElse(log -> log.confirmLeadership(answer), () -> answer.accept(false));
        }
    }

    /** Forwards Raft events to the loop's thread. */
    private final class Events implements RaftEventListener {
        /** Leadership changes are of no interest to the operator of a single server. */
        private final Level leadership = cluster.isSingleServer() ? Level.DEBUG : Level.INFO;

        @Override
        public void elected() {
            loop.execute(loop::elected);
        }

        @Override
        public void leaderReady() {
            LOG.atLevel(leadership).log("this node is now the leader");
            loop.execute(loop::leaderReady);
        }

        @Override
        public void notLeader() {
            LOG.atLevel(leadership).log("this node is no longer the leader");
            loop.execute(loop::notLeader);
        }

        @Override
        public void leaderChanged(int slot) {
            LOG.atLevel(leadership).log(slot < 0 ? "no leader is known" : "the node at slot {} is the leader", slot);
            loop.execute(() -> loop.leaderChanged(slot));
        }

        @Override
        public void applied(LogEntry entry, long index, boolean counted) {
            loop.execute(() -> {
                loop.applied(entry, index, counted);
                if (entry instanceof LogEntry.Takeover && loop.isLeading()) {
                    logGrace(loop.graceNanos());
                    firstLeadership.complete(null);
                }
            });
        }

        private void logGrace(long nanos) {
            if (nanos > 0) {
                LOG.warn(
                        "The server may have forgotten short leases in a crash or a failed write, so it grants nothing for {} s, until those have ended. Known holders can release. Do not delete the data directory to shorten this, because a key could get two holders.",
                        Math.ceilDiv(nanos, 1_000_000_000));
                var _ = thread.schedule(this::logEndOfGrace, nanos);
            }
        }

        /** Another failed write may have begun the wait again. */
        private void logEndOfGrace() {
            if (loop.isLeading() && loop.graceNanos() == 0) {
                LOG.info("The wait is over, and the server grants locks again.");
            }
        }

        @Override
        public void snapshotInstalled() {
            loop.execute(loop::snapshotInstalled);
        }

        @Override
        public CompletionStage<Void> beforeTransfer() {
            return drain();
        }

        @Override
        public void afterTransfer() {
            loop.execute(loop::resume);
        }

        @Override
        public void filesLost(String cause) {
            loop.execute(loop::stop);
            loss = Optional.of(cause);
            String sentence = banStart(cause);
            if (!broken.complete(sentence)) {
                LOG.error("{}", sentence);
            }
        }

        /** Lost files make Ratis fail in many ways, and none of those names the cause. */
        @Override
        public void broken(String sentence) {
            if (!closing && log().filter(RaftNode::hasLostFiles).isEmpty()) {
                broken.complete(sentence);
            }
        }
    }
}
