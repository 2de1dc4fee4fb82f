package io.ticketing.server.raft;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.auth.MonitorPass;
import io.ticketing.server.cluster.DecisionLog;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.config.ClusterConfigs;
import io.ticketing.server.config.ClusterNode;
import io.ticketing.server.config.ClusterTiming;
import io.ticketing.server.raft.rpc.NodeFrames;
import io.ticketing.server.raft.rpc.NodeInfo;
import io.ticketing.server.replica.GrantTimes;
import io.ticketing.server.replica.LogEntry;
import io.ticketing.server.replica.Replica;
import io.ticketing.testing.TestPorts;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.ratis.proto.RaftProtos.GroupInfoReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerReplyProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerRequestProto;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * A real node with Ratis, a disk and a raft port, in a cluster of five whose other members the test simulates. By
 * default its election timeout is longer than any test, so it starts an election only on request. This class is not
 * thread-safe.
 */
final class RealNode implements Closeable {
    static final int MEMBERS = 5;

    static final ClusterTiming NEVER_TIMES_OUT = new ClusterTiming(1_000, 3_600_000, 3_600_001);

    /**
     * The test's timeout for a reply. It is shorter than the minute that a leader waits for the reply to a snapshot
     * chunk.
     */
    private static final int REPLY_MILLIS = 40_000;

    enum Origin {
        MEMBER,
        /** The node has no data, and its settings list it as a member. */
        EMPTY,
        /** The node has no data, and waits to be added. */
        JOINING
    }

    record Applied(long index, LogEntry entry) {}

    final FakePeers peers = new FakePeers();
    final PeerMessages messages;
    final Queue<Applied> applied = new ConcurrentLinkedQueue<>();
    final Queue<String> failures = new ConcurrentLinkedQueue<>();
    final ClusterConfig config;

    private final List<Socket> open = new ArrayList<>();
    private final Deque<Socket> idle = new ArrayDeque<>();
    private Replica replica;
    private RaftNode node;

    RealNode(Path directory) throws IOException {
        this(directory, NEVER_TIMES_OUT);
    }

    RealNode(Path directory, ClusterTiming timing) throws IOException {
        this(directory, timing, Origin.MEMBER);
    }

    RealNode(Path directory, ClusterTiming timing, Origin origin) throws IOException {
        List<ClusterNode> nodes = new ArrayList<>();
        for (int slot = 0; slot < MEMBERS; slot++) {
            HostPort address = slot == 0 ? TestPorts.next() : peers.address();
            nodes.add(new ClusterNode(Map.of(WireVersion.V0_4, address), address, address));
        }
        ClusterConfig timed = ClusterConfigs.withTiming(
                ClusterConfigs.plain(0, nodes, directory, IdentityFingerprint.parse("ab".repeat(32))), timing);
        config = origin == Origin.JOINING ? ClusterConfigs.joining(timed) : timed;
        messages = new PeerMessages(config);
        if (origin == Origin.MEMBER) {
            // Write a term file, because a node that finds one does not count as new, and so may vote immediately.
            new RaftMetadataFiles(Files.createDirectories(NodeFiles.of(config).log())).writeTerm(0);
            Files.createDirectory(NodeFiles.of(config).snapshots());
        }
        node = start(config);
    }

    private RaftNode start(ClusterConfig settings) throws IOException {
        replica = new Replica();
        return RaftNodeFactory.start(settings, replica, new Events(), System::nanoTime);
    }

    void restart() throws IOException {
        restartWith(config);
    }

    void restartWith(ClusterConfig settings) throws IOException {
        stop();
        node = start(settings);
    }

    /** A request in flight, on a connection of its own. */
    interface Sent {
        RaftNettyServerReplyProto reply() throws IOException;
    }

    Sent send(RaftNettyServerRequestProto request) throws IOException {
        Socket socket = idle.isEmpty() ? connect() : idle.remove();
        socket.getOutputStream().write(NodeFrames.write(request));
        return () -> {
            var reply = RaftNettyServerReplyProto.parseFrom(NodeFrames.next(socket.getInputStream()));
            idle.add(socket);
            return reply;
        };
    }

    RaftNettyServerReplyProto ask(RaftNettyServerRequestProto request) throws IOException {
        return send(request).reply();
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket(
                InetAddress.getLoopbackAddress(), config.self().raft().port());
        open.add(socket);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(REPLY_MILLIS);
        return socket;
    }

    Replica replica() {
        return replica;
    }

    DecisionLog log() {
        return node;
    }

    RatisProbe probe() {
        return new RatisProbe(node);
    }

    boolean isVoter() {
        return node.isVoter();
    }

    /** Builds the status of a simulated peer that may vote and knows the slots below {@code members} as members. */
    NodeInfo peerStatus(int slot, RaftPeerRole role, TermIndex last, long leaderlessTerm, int members) {
        var group = GroupInfoReplyProto.newBuilder();
        for (int member = 0; member < members; member++) {
            group.getGroupBuilder().addPeers(peer(member));
        }
        group.getRoleBuilder().setSelf(peer(slot)).setRole(role);
        group.getLogInfoBuilder().setLastEntry(last.toProto());
        return new NodeInfo(
                group.build(),
                new NodeReport(last.getTerm(), true, 0, GrantTimes.NONE, leaderlessTerm, false, 0, 0, MonitorPass.NONE)
                        .toBytes(0));
    }

    private RaftPeerProto peer(int slot) {
        return RaftPeers.peer(slot, slot == 0 ? config.self().raft() : peers.address())
                .getRaftPeerProto();
    }

    RaftStatus status() {
        return node.status();
    }

    GroupInfoReplyProto info() throws IOException {
        RaftNettyServerReplyProto reply = ask(messages.info());
        if (!reply.hasGroupInfoReply()) {
            throw new IOException("The node does not tell how it stands: " + reply);
        }
        return reply.getGroupInfoReply();
    }

    TermIndex lastEntry() throws IOException {
        var log = info().getLogInfo();
        return log.hasLastEntry() ? TermIndex.valueOf(log.getLastEntry()) : TermIndex.INITIAL_VALUE;
    }

    /**
     * Returns the unique label of the cluster configuration that is in effect on the node. See
     * {@link PeerMessages#members}.
     */
    String membersLabel() throws IOException {
        return PeerMessages.labelOf(info().getConf());
    }

    /** Returns Ratis' count of unfinished requests. The election timer is suspended while it is above 0. */
    int unfinishedRequests() throws IOException {
        return info().getRole().getFollowerInfo().getOutstandingOp();
    }

    void stop() throws IOException {
        node.close();
        disconnect();
    }

    /** Closes the connections on which the test has sent its requests. */
    void disconnect() throws IOException {
        for (Socket socket : open) {
            socket.close();
        }
        open.clear();
        idle.clear();
    }

    @Override
    public void close() throws IOException {
        stop();
        peers.close();
    }

    private final class Events implements RaftEventListener {
        @Override
        public void elected() {}

        @Override
        public void leaderReady() {}

        @Override
        public void notLeader() {}

        @Override
        public void leaderChanged(int slot) {}

        @Override
        public void applied(LogEntry entry, long index, boolean counted) {
            applied.add(new Applied(index, entry));
        }

        @Override
        public void snapshotInstalled() {}

        @Override
        public CompletableFuture<Void> beforeTransfer() {
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public void afterTransfer() {}

        @Override
        public void filesLost(String cause) {
            failures.add(cause);
        }

        @Override
        public void broken(String sentence) {
            failures.add(sentence);
        }
    }
}
