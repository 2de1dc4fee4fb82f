package io.ticketing.server.raft;

import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.raft.rpc.RemoteLeader;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the leadership on purpose: at a stop, because of a slow disk or a hang, or on request. A leader that does not
 * hang delivers its last grants first. This class is thread-safe.
 */
final class LeadershipTransfer {
    private static final Logger LOG = LoggerFactory.getLogger(LeadershipTransfer.class);

    private static final long POLL_MILLIS = 1_000;
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final ClusterConfig cluster;
    private final RaftServer server;
    private final StatusReader status;
    private final RaftNodeComponents components;
    private final AtomicBoolean isAbandoning = new AtomicBoolean();

    LeadershipTransfer(ClusterConfig cluster, RaftServer server, StatusReader status, RaftNodeComponents components) {
        this.cluster = cluster;
        this.server = server;
        this.status = status;
        this.components = components;
    }

    /** Starts a transfer to the node at this slot, and returns immediately. */
    void startTo(int slot) {
        var _ = start(requestFor(slot));
    }

    /** Starts a transfer. If it fails, this node goes on serving with the same queues. */
    CompletableFuture<RaftClientReply> start(TransferLeadershipRequest request) {
        return components
                .listener()
                .beforeTransfer()
                .thenComposeAsync(_ -> submit(request), Thread::startVirtualThread)
                .whenComplete((_, _) -> {
                    // The listener must know first whether it still leads, or it would propose what it has held back.
                    components.leadership().ready(status.isReadyLeader());
                    components.listener().afterTransfer();
                })
                .toCompletableFuture();
    }

    /** Starts a transfer without a drain, if this node leads and another answers. It returns immediately. */
    void abandon(String cause) {
        if (status.isReadyLeader() && isAbandoning.compareAndSet(false, true)) {
            Thread.startVirtualThread(() -> {
                try {
                    successorAmong(components.peers().latest()).ifPresent(slot -> {
                        LOG.warn("This node transfers leadership to the node at slot {}, because {}.", slot, cause);
                        var _ = submit(requestFor(slot))
                                .exceptionally(_ -> null)
                                .join();
                    });
                } finally {
                    isAbandoning.set(false);
                }
            });
        }
    }

    /**
     * Prepares the cluster for this node's stop, which blocks for some seconds at most. This node must have drained.
     *
     * <p>If a majority stays, it gets the leadership. Otherwise the leadership leaves with this node: a leader that
     * stayed behind would write grants to its log that take effect after the outage, when their clients have gone.
     */
    void beforeStop() {
        // Announce before asking, so that of two nodes that stop together at least one knows of the other.
        components.safetyRules().announceStop();
        long endNanos = components.nanoTime().getAsLong() + PATIENCE_NANOS;
        while (!tryToLeave()) {
            if (components.nanoTime().getAsLong() - endNanos > 0) {
                LOG.warn(
                        "No majority remains without this node, and no leader has handed over to it. A key that is granted"
                                + " just now can stay locked until its lease ends.");
                return;
            }
            LockSupport.parkNanos(RETRY_NANOS);
        }
    }

    /** Returns false if a node that stays without a majority may still lead, or may be about to. */
    private boolean tryToLeave() {
        ClusterStatus others = components.statusClient().pollWithin(status.otherMembers(), POLL_MILLIS);
        List<NodeReport> voters = others.nodes().stream()
                .map(PeerStatus::report)
                .filter(NodeReport::isVoter)
                .toList();
        long staying = voters.stream().filter(voter -> !voter.isStopping()).count();
        int majority = RaftPeers.majorityOf(status.members().size());
        if (staying >= majority) {
            handOver(others);
            return true;
        }
        if (!others.members().containsKey(cluster.slot())) {
            // Nobody has answered, or this node was removed and does not know it yet.
            return true;
        }
        boolean anotherCanServe = staying > 0 && components.safetyRules().isVoter() && voters.size() + 1 >= majority;
        return !anotherCanServe
                || status.isReadyLeader()
                || others.leader().filter(this::takeFrom).isPresent();
    }

    private Optional<Integer> successorAmong(ClusterStatus others) {
        return SuccessorSelector.of(
                status.read(components.peers()::silenceMillis),
                others,
                cluster.timing().electionTimeoutMaxMillis());
    }

    private void handOver(ClusterStatus others) {
        Optional<Integer> successor = successorAmong(others);
        if (successor.isPresent()
                && submit(requestFor(successor.get()))
                        .handle((reply, broken) -> broken == null && reply.isSuccess())
                        .join()) {
            LOG.info("leadership was transferred to another node");
        }
    }

    private boolean takeFrom(PeerStatus leader) {
        LOG.info("too few other nodes answer to form a majority, so this node asks for the leadership before it stops");
        try {
            return components.statusClient().leaderAt(leader.slot()).transferTo(server.getId());
        } catch (IOException noAnswer) {
            LOG.debug("The leader did not transfer its leadership: {}", noAnswer.toString());
            return false;
        }
    }

    private TransferLeadershipRequest requestFor(int slot) {
        return new TransferLeadershipRequest(
                ClientId.randomId(),
                server.getId(),
                RaftPeers.groupIdOf(cluster),
                0,
                RaftPeers.idOf(slot),
                RemoteLeader.TRANSFER_MILLIS);
    }

    private CompletableFuture<RaftClientReply> submit(TransferLeadershipRequest request) {
        try {
            return server.transferLeadershipAsync(request);
        } catch (IOException notTaken) {
            return CompletableFuture.failedFuture(notTaken);
        }
    }
}
