package io.ticketing.server.raft;

import io.ticketing.protocol.HostPort;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.raft.rpc.PeerMap;
import io.ticketing.server.raft.rpc.PeerSecurity;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

/**
 * Maps slots and addresses to Ratis' peers and groups. The group id depends only on the fingerprint that identifies the
 * cluster, so that a node can be replaced by one at another address, and nodes of different clusters never talk to each
 * other.
 */
final class RaftPeers {
    private static final String PREFIX = "slot-";

    private RaftPeers() {}

    static RaftPeerId idOf(int slot) {
        return RaftPeerId.valueOf(PREFIX + slot);
    }

    /** Returns the slot that the peer id contains, or -1 for null. */
    static int slotOf(@Nullable RaftPeerId id) {
        return id == null ? -1 : Integer.parseInt(id.toString().substring(PREFIX.length()));
    }

    /** Returns the Raft group with the addresses from this node's configuration. */
    static RaftGroup groupOf(ClusterConfig cluster) {
        List<RaftPeer> peers = IntStream.range(0, cluster.nodes().size())
                .mapToObj(slot -> peer(slot, cluster.raftAddressToDial(slot)))
                .toList();
        return RaftGroup.valueOf(groupIdOf(cluster), peers);
    }

    /**
     * Returns the group without members, for a joining node. A node that finds itself in its group starts elections,
     * but a node with an empty group waits to be added.
     */
    static RaftGroup withoutPeers(RaftGroup group) {
        return RaftGroup.valueOf(group.getGroupId());
    }

    static RaftPeer peer(int slot, HostPort address) {
        return RaftPeer.newBuilder()
                .setId(idOf(slot))
                .setAddress(address.toString())
                .build();
    }

    static Map<Integer, RaftPeer> bySlot(Collection<RaftPeer> peers) {
        Map<Integer, RaftPeer> bySlot = new TreeMap<>();
        peers.forEach(peer -> bySlot.put(slotOf(peer.getId()), peer));
        return Collections.unmodifiableMap(bySlot);
    }

    static int majorityOf(int members) {
        return members / 2 + 1;
    }

    /** Returns how many of the other members make a majority with this node. */
    static int neededAmong(Collection<Integer> others) {
        return majorityOf(others.size() + 1) - 1;
    }

    static RaftGroupId groupIdOf(ClusterConfig cluster) {
        return RaftGroupId.valueOf(UUID.nameUUIDFromBytes(cluster.fingerprint().bytes()));
    }

    static Set<Integer> slotsOf(ClusterConfig cluster) {
        return bySlot(groupOf(cluster).getPeers()).keySet();
    }

    static PeerMap mapOf(ClusterConfig cluster, PeerSecurity security) {
        return new PeerMap(groupOf(cluster).getPeers(), !cluster.raftVia().isEmpty(), security);
    }
}
