package io.ticketing.server.raft;

import io.ticketing.protocol.HostPort;
import io.ticketing.server.raft.RaftStatus.Role;
import io.ticketing.server.replica.GrantTimes;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.ratis.protocol.RaftPeer;

/** Builds fake status replies of nodes. */
final class FakePeerStatuses {
    static final long LAST_INDEX = 40;

    private FakePeerStatuses() {}

    static ClusterStatus of(PeerStatus... nodes) {
        return new ClusterStatus(List.of(nodes));
    }

    static PeerStatus empty(int slot) {
        return node(slot, Role.FOLLOWER, -1, 3, new NodeReport(0, false, 0, GrantTimes.NONE, false, false));
    }

    static PeerStatus leader(int slot, long term, int members) {
        return node(
                slot, Role.LEADER, LAST_INDEX, members, new NodeReport(term, true, 0, GrantTimes.NONE, false, false));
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
                new NodeReport(term, true, flushNanos, GrantTimes.NONE, false, false));
    }

    /** Returns the status of a follower that has found that the leader's process has exited. */
    static PeerStatus leaderless(int slot, long term, long lastIndex) {
        return node(slot, Role.FOLLOWER, lastIndex, 3, new NodeReport(term, true, 0, GrantTimes.NONE, true, false));
    }

    private static PeerStatus node(int slot, Role role, long lastIndex, int members, NodeReport report) {
        List<RaftPeer> peers = IntStream.range(0, members)
                .mapToObj(each -> RaftPeers.peer(each, new HostPort("127.0.0.1", 1 + each)))
                .toList();
        return new PeerStatus(slot, role, lastIndex, RaftPeers.bySlot(peers), true, Set.of(), report);
    }
}
