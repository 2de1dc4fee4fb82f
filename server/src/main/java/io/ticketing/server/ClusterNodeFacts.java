package io.ticketing.server;

import io.ticketing.observer.proto.FollowerLag;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import io.ticketing.observer.proto.SilentPeer;
import io.ticketing.server.cluster.ClusterLoop;
import io.ticketing.server.observer.RaftStatusSource;
import io.ticketing.server.raft.RaftNode;
import io.ticketing.server.raft.RaftStatus;
import io.ticketing.server.replica.Replica;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Reports a cluster node's Raft role and log progress to observers and metrics. A node that has won an election is
 * reported as a candidate until it starts to serve requests. A node that may not vote yet reports no leader, because
 * the cluster cannot count on that node.
 */
final class ClusterNodeFacts implements RaftStatusSource {
    private static final long NANOS_PER_MILLI = 1_000_000L;

    private final ClusterLoop loop;
    private final Replica replica;
    private final Supplier<Optional<RaftNode>> log;

    /**
     * Creates the reporter.
     *
     * @param log supplies the Raft log, or empty until the log is open
     */
    ClusterNodeFacts(ClusterLoop loop, Replica replica, Supplier<Optional<RaftNode>> log) {
        this.loop = loop;
        this.replica = replica;
        this.log = log;
    }

    @Override
    public void describe(NodeFigures.Builder figures) {
        Replica.IndexedChecksum mark = replica.indexedChecksum();
        figures.setLeaderSlot(loop.leaderSlot())
                .setLeaderClaimMillis((loop.nowNanos() - loop.leaderSinceNanos()) / NANOS_PER_MILLI)
                .setAppliedIndex(mark.appliedIndex())
                .setStateChecksum(mark.checksum());
        log.get().ifPresentOrElse(node -> describe(node, figures), () -> figures.setRole(Role.ROLE_STOPPED));
    }

    private void describe(RaftNode node, NodeFigures.Builder figures) {
        RaftStatus now = node.status();
        if (!node.isVoter()) {
            figures.setLeaderSlot(-1);
        }
        if (now.role() == RaftStatus.Role.LEADER) {
            figures.setUncommittedMillis(loop.uncommittedNanos() / NANOS_PER_MILLI);
        }
        figures.setRole(roleOf(now))
                .setTerm(now.term())
                .setCommitIndex(now.commitIndex())
                .setLogUnapplied(node.hasUnappliedLog())
                .setDisk(node.disk().figures())
                .setElectionTimeoutMillis(node.electionTimeoutMillis());
        node.silenceMillisBySlot()
                .forEach((slot, millis) -> figures.addSilentPeers(
                        SilentPeer.newBuilder().setSlot(slot).setSilenceMillis(millis)));
        for (RaftStatus.Follower follower : now.followers()) {
            figures.addFollowers(FollowerLag.newBuilder()
                    .setSlot(follower.slot())
                    .setMatchIndex(follower.matchIndex())
                    .setEntries(Math.max(0, now.commitIndex() - follower.matchIndex()))
                    .setSinceContactMillis(follower.sinceContactMillis()));
        }
    }

    private Role roleOf(RaftStatus now) {
        return switch (now.role()) {
            case LEADER -> loop.isLeading() ? Role.ROLE_LEADER : Role.ROLE_CANDIDATE;
            case FOLLOWER -> Role.ROLE_FOLLOWER;
            case CANDIDATE -> Role.ROLE_CANDIDATE;
            case STOPPED -> Role.ROLE_STOPPED;
        };
    }
}
