package io.ticketing.server.raft;

import io.ticketing.protocol.HostPort;
import io.ticketing.server.raft.RaftStatus.Role;
import io.ticketing.server.raft.rpc.NodeInfo;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.GroupInfoReplyProto;
import org.apache.ratis.proto.RaftProtos.LogInfoProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.ProtoUtils;

/**
 * The status that one node reported. Immutable.
 *
 * @param lastEntry the term and index of the last entry in its log; the index is -1 if the log is empty
 * @param members the members that it knows of, by slot; during a joint configuration both the old and the new ones
 * @param isSettled whether it knows of no membership change in progress
 * @param followers for a leader, the slots that it replicates to, including a node that is being added
 * @param isOutdated whether it runs a version before 0.6.0, of whose report nothing is used
 * @param answerNanos how long the answer took
 */
record PeerStatus(
        int slot,
        Role role,
        TermIndex lastEntry,
        Map<Integer, RaftPeer> members,
        boolean isSettled,
        Set<Integer> followers,
        NodeReport report,
        boolean isOutdated,
        long answerNanos) {
    /** An outdated node's term is only that of its last entry, so it may have voted in a later one. */
    boolean confirmsTerm(long term) {
        return !isOutdated && term() == term;
    }

    /** Parses a node's answer. A malformed answer throws an {@link IOException}, just like a missing one. */
    static PeerStatus of(NodeInfo info, long askedNanos, long nowNanos) throws IOException {
        try {
            return read(info, askedNanos, nowNanos);
        } catch (IllegalArgumentException
                | IllegalStateException
                | IndexOutOfBoundsException
                | BufferUnderflowException unreadable) {
            throw new IOException("The node's status reply is malformed.", unreadable);
        }
    }

    private static PeerStatus read(NodeInfo info, long askedNanos, long nowNanos) {
        GroupInfoReplyProto group = info.group();
        LogInfoProto log = group.getLogInfo();
        TermIndexProto last = log.hasLastEntry() ? log.getLastEntry() : log.getLastSnapshot();
        Optional<NodeReport> report = NodeReport.of(info.report(), nowNanos);
        return new PeerStatus(
                slotOf(group.getRole().getSelf()),
                StatusReader.roleOf(group.getRole().getRole()),
                last.getTerm() > 0 ? TermIndex.valueOf(last) : TermIndex.INITIAL_VALUE,
                membersOf(group),
                group.getConf().getOldPeersCount() == 0,
                group.getRole().getLeaderInfo().getFollowerInfoList().stream()
                        .map(follower -> slotOf(follower.getId()))
                        .collect(Collectors.toUnmodifiableSet()),
                // An outdated node must not pass for a silent one, because it may be granting locks.
                report.orElseGet(() -> NodeReport.ofVoterIn(last.getTerm())),
                report.isEmpty(),
                nowNanos - askedNanos);
    }

    /** Returns the members by slot. Their addresses are validated here because they may be contacted next. */
    private static Map<Integer, RaftPeer> membersOf(GroupInfoReplyProto group) {
        List<RaftPeerProto> members = group.getGroup().getPeersList();
        members.forEach(member -> HostPort.parse(member.getAddress(), 0));
        return RaftPeers.bySlot(ProtoUtils.toRaftPeers(members));
    }

    private static int slotOf(RaftPeerProto peer) {
        return RaftPeers.slotOf(RaftPeerId.valueOf(peer.getId()));
    }

    long lastIndex() {
        return lastEntry.getIndex();
    }

    boolean hasData() {
        return lastIndex() >= 0;
    }

    /** Returns whether the node has found that this term has no leader, and will be there to vote for another. */
    boolean supportsElectionAfter(long term) {
        return role == Role.FOLLOWER && report.leaderlessTerm() == term && report.isVoter() && !report.isStopping();
    }

    long term() {
        return report.term();
    }
}
