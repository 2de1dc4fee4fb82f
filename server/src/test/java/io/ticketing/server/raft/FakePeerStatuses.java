package io.ticketing.server.raft;

import io.ticketing.protocol.HostPort;
import io.ticketing.server.auth.MonitorPass;
import io.ticketing.server.raft.RaftStatus.Role;
import io.ticketing.server.replica.GrantTimes;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.protocol.TermIndex;

/** Builds fake status replies of nodes. */
final class FakePeerStatuses {
    static final long LAST_INDEX = 40;

    private FakePeerStatuses() {}

    static ClusterStatus of(PeerStatus... nodes) {
        return new ClusterStatus(List.of(nodes));
    }

    static PeerStatus empty(int slot) {
        return node(
                slot,
                Role.FOLLOWER,
                -1,
                3,
                new NodeReport(0, false, 0, GrantTimes.NONE, NodeReport.NO_TERM, false, 0, 0, MonitorPass.NONE));
    }

    static PeerStatus leader(int slot, long term, int members) {
        return node(
                slot,
                Role.LEADER,
                LAST_INDEX,
                members,
                new NodeReport(term, true, 0, GrantTimes.NONE, NodeReport.NO_TERM, false, 0, 0, MonitorPass.NONE));
    }

    static PeerStatus follower(int slot, long term) {
        return follower(slot, term, 0);
    }

    static PeerStatus follower(int slot, long term, long flushNanos) {
        return node(
                slot,
                Role.FOLLOWER,
                LAST_INDEX,
                3,
                new NodeReport(
                        term, true, flushNanos, GrantTimes.NONE, NodeReport.NO_TERM, false, 0, 0, MonitorPass.NONE));
    }

    /** Returns the status of a follower that has found that the leader of its term is gone. */
    static PeerStatus leaderless(int slot, long term, long lastIndex) {
        return reporting(slot, Role.FOLLOWER, TermIndex.valueOf(term, lastIndex), leaderlessReport(term, term));
    }

    static PeerStatus outdated(PeerStatus node) {
        return new PeerStatus(
                node.slot(), node.role(), node.lastEntry(), node.members(), true, Set.of(), node.report(), true, 0);
    }

    static NodeReport leaderlessReport(long term, long leaderlessTerm) {
        return new NodeReport(term, true, 0, GrantTimes.NONE, leaderlessTerm, false, 0, 0, MonitorPass.NONE);
    }

    static PeerStatus reporting(int slot, Role role, TermIndex lastEntry, NodeReport report) {
        return new PeerStatus(slot, role, lastEntry, members(3), true, Set.of(), report, false, 0);
    }

    private static PeerStatus node(int slot, Role role, long lastIndex, int members, NodeReport report) {
        TermIndex lastEntry = TermIndex.valueOf(report.term(), lastIndex);
        return new PeerStatus(slot, role, lastEntry, members(members), true, Set.of(), report, false, 0);
    }

    private static Map<Integer, RaftPeer> members(int count) {
        return RaftPeers.bySlot(IntStream.range(0, count)
                .mapToObj(each -> RaftPeers.peer(each, new HostPort("127.0.0.1", 1 + each)))
                .toList());
    }
}
