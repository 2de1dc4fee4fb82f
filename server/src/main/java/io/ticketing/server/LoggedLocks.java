package io.ticketing.server;

import io.ticketing.server.cluster.ClusterLoop;
import io.ticketing.server.cluster.DecisionLog;
import io.ticketing.server.cluster.ExpiryRule;
import io.ticketing.server.cluster.TokenFloor;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.loop.Clocks;
import io.ticketing.server.loop.LoopThread;
import io.ticketing.server.raft.DataDirectory;
import io.ticketing.server.raft.RaftEvents;
import io.ticketing.server.raft.RaftNode;
import io.ticketing.server.raft.RaftStart;
import io.ticketing.server.replica.LogEntry;
import io.ticketing.server.replica.Replica;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Locks whose every change goes through a Raft log on the disk: those of a node, and of a single server with a data directory. It
 * connects the loop and the log. One thread opens and closes it; any thread may call the rest.
 */
final class LoggedLocks {
    private static final Logger LOG = LoggerFactory.getLogger(LoggedLocks.class);

    private final ClusterConfig cluster;
    private final Clocks clocks;
    private final Replica replica = new Replica();
    private final ClusterLoop loop;
    private final CompletableFuture<Void> firstLeads = new CompletableFuture<>();
    private final CompletableFuture<String> broken = new CompletableFuture<>();
    private volatile boolean closing;
    private volatile @Nullable RaftNode raft;
    private @Nullable DataDirectory directory;

    LoggedLocks(ClusterConfig cluster, LockLimits limits, LoopThread thread, Clocks clocks) {
        this.cluster = cluster;
        this.clocks = clocks;
        TokenFloor floor = TokenFloor.of(cluster.consecutiveTokens(), clocks);
        ExpiryRule expiry = cluster.isSingleServer() ? ExpiryRule.LAZY : ExpiryRule.AT_ONCE;
        this.loop = new ClusterLoop(
                limits, floor, expiry, cluster.slot(), replica, this::propose, thread, clocks.nanoTime());
        var _ = loop.broken().thenAccept(broken::complete);
    }

    private void propose(LogEntry entry, Consumer<DecisionLog.Failure> failed) {
        RaftNode log = raft;
        if (log == null) {
            failed.accept(DecisionLog.Failure.REFUSED);
        } else {
            log.propose(entry, failed);
        }
    }

    ClusterLoop loop() {
        return loop;
    }

    Replica replica() {
        return replica;
    }

    /** Empty until the log has been opened; it may have closed since. */
    Optional<RaftNode> log() {
        return Optional.ofNullable(raft);
    }

    /** Takes the data directory and opens the log in it. The exception has a sentence for people. */
    void open() throws IOException {
        directory = DataDirectory.open(cluster);
        raft = RaftStart.of(cluster, replica, new Events(), clocks.nanoTime());
    }

    /** Completes when the loop decides for the first time, with all that the log held. */
    CompletionStage<Void> firstLeads() {
        return firstLeads;
    }

    /** Completes, with a sentence for people, if the loop or the log cannot go on. */
    CompletionStage<String> broken() {
        return broken;
    }

    void close() {
        closing = true;
        log().ifPresent(RaftNode::close);
        if (directory != null) {
            try {
                directory.close();
            } catch (IOException failed) {
                LOG.warn("The data directory {} did not close: {}", cluster.dataDirectory(), failed.getMessage());
            }
        }
    }

    /** Brings what the log says to the loop. */
    private final class Events implements RaftEvents {
        /** Who leads is no news for the operator of a single server. */
        private final Level leadership = cluster.isSingleServer() ? Level.DEBUG : Level.INFO;

        @Override
        public void elected() {
            loop.execute(loop::elected);
        }

        @Override
        public void leaderReady() {
            LOG.atLevel(leadership).log("this node was elected and takes over");
            loop.execute(loop::leaderReady);
        }

        @Override
        public void notLeader() {
            LOG.atLevel(leadership).log("this node leads no more");
            loop.execute(loop::notLeader);
        }

        @Override
        public void leaderIs(int slot) {
            LOG.atLevel(leadership).log(slot < 0 ? "no leader is known" : "the node at slot {} leads", slot);
            loop.execute(() -> loop.leaderIs(slot));
        }

        @Override
        public void applied(LogEntry entry, long index, boolean counted) {
            loop.execute(() -> {
                loop.applied(entry, index, counted);
                if (entry instanceof LogEntry.Takeover && loop.isLeading()) {
                    firstLeads.complete(null);
                }
            });
        }

        @Override
        public void replaced() {
            loop.execute(loop::replaced);
        }

        @Override
        public void broken(String sentence) {
            if (!closing) {
                broken.complete(sentence);
            }
        }
    }
}
