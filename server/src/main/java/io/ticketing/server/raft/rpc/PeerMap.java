package io.ticketing.server.raft.rpc;

import io.ticketing.protocol.HostPort;
import java.io.Closeable;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerReplyProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupInfoRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * Maps each node to its address and sends requests to it. A node has two addresses, which are usually equal. The
 * configured address is correct after ports were changed on all nodes, and the address in the Raft log is correct after
 * a node was replaced. When one address fails, the next request tries the other. This class is thread-safe.
 */
public final class PeerMap implements Closeable {
    private final PeerSecurity security;
    private final Map<RaftPeerId, HostPort> configured = new HashMap<>();
    private final boolean configuredOnly;
    private final Map<RaftPeerId, HostPort> logged = new HashMap<>();
    private final Map<RaftPeerId, HostPort> current = new HashMap<>();
    private final Map<HostPort, PeerClient> connections = new HashMap<>();
    private BiPredicate<RaftPeerId, HostPort> wasLogged = (_, _) -> false;
    private boolean closed;

    /**
     * Creates the map without connecting to any node.
     *
     * @param configuredOnly whether the configured addresses are tunnels, which must never be bypassed
     */
    public PeerMap(Collection<RaftPeer> configured, boolean configuredOnly, PeerSecurity security) {
        this.security = security;
        this.configuredOnly = configuredOnly;
        configured.forEach(peer -> this.configured.put(peer.getId(), addressOf(peer)));
        current.putAll(this.configured);
    }

    private static HostPort addressOf(RaftPeer peer) {
        return HostPort.parse(peer.getAddress(), 0);
    }

    /** Records the addresses from the Raft log. An address that has changed is tried first. */
    public synchronized void add(Collection<RaftPeer> known) {
        for (RaftPeer peer : known) {
            if (configuredOnly && configured.containsKey(peer.getId())) {
                continue;
            }
            HostPort address = addressOf(peer);
            HostPort before = logged.put(peer.getId(), address);
            HostPort inUse = current.get(peer.getId());
            if (inUse == null || (before == null ? wasLogged.test(peer.getId(), inUse) : !before.equals(address))) {
                current.put(peer.getId(), address);
            }
        }
    }

    /**
     * Sets the predicate that tests whether the Raft log has ever had an address for a node. A configured address that
     * the log once had, but no longer has, belongs to a replaced machine and is not used.
     */
    public synchronized void neverFallBackTo(BiPredicate<RaftPeerId, HostPort> onceLogged) {
        wasLogged = onceLogged;
    }

    /** Returns the address that the next request to the given node will use. */
    public synchronized Optional<HostPort> addressOf(RaftPeerId id) {
        return Optional.ofNullable(current.get(id));
    }

    /**
     * Requests the status of whichever node listens at the given node's address.
     *
     * @throws IOException if no node of this group answers in time
     */
    public NodeInfo info(RaftPeerId id, RaftGroupId group, int timeoutMillis) throws IOException {
        return NodeInfo.of(send(id, infoRequest(id, group), timeoutMillis));
    }

    /** Requests a node's status at the given address, without remembering that address. */
    public NodeInfo infoAt(RaftPeer node, RaftGroupId group, int timeoutMillis) throws IOException {
        try (PeerClient once = new PeerClient(addressOf(node), security)) {
            return NodeInfo.of(once.send(infoRequest(node.getId(), group), timeoutMillis));
        }
    }

    private static RaftNettyServerRequestProto infoRequest(RaftPeerId id, RaftGroupId group) {
        return RaftNettyServerRequestProto.newBuilder()
                .setGroupInfoRequest(ClientProtoUtils.toGroupInfoRequestProto(
                        new GroupInfoRequest(ClientId.emptyClientId(), id, group, 0)))
                .build();
    }

    RaftNettyServerReplyProto send(RaftPeerId id, RaftNettyServerRequestProto request, int timeoutMillis)
            throws IOException {
        HostPort address = addressOf(id).orElseThrow(() -> new IOException("No address of node " + id + " is known."));
        try {
            return connectionTo(address).send(request, timeoutMillis);
        } catch (IOException failure) {
            if (!(failure instanceof PeerClient.ErrorReplyException)
                    && !Thread.currentThread().isInterrupted()) {
                tryOtherThan(id, address);
            }
            // Wrap the exception, because Ratis mistakes a socket timeout for an interrupt and ends the calling thread.
            throw new IOException(failure.getMessage(), failure);
        }
    }

    private synchronized PeerClient connectionTo(HostPort address) throws IOException {
        if (closed) {
            throw new IOException("This node is stopping.");
        }
        return connections.computeIfAbsent(address, _ -> new PeerClient(address, security));
    }

    /**
     * After a request to the address {@code failed} has failed, switches to the node's other address, if it has a
     * usable one. A node has up to two addresses: the configured one and the one in the Raft log.
     */
    public synchronized void tryOtherThan(RaftPeerId id, HostPort failed) {
        HostPort other = failed.equals(logged.get(id)) ? configured.get(id) : logged.get(id);
        if (other != null && (other.equals(logged.get(id)) || !wasLogged.test(id, other))) {
            current.replace(id, failed, other);
        }
    }

    @Override
    public synchronized void close() throws IOException {
        closed = true;
        for (PeerClient peer : connections.values()) {
            peer.close();
        }
    }
}
