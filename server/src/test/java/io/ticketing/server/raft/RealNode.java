package io.ticketing.server.raft;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.cluster.DecisionLog;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.config.ClusterConfigs;
import io.ticketing.server.config.ClusterNode;
import io.ticketing.server.config.ClusterTiming;
import io.ticketing.server.raft.rpc.NodeFrames;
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
        List<ClusterNode> nodes = new ArrayList<>();
        for (int slot = 0; slot < MEMBERS; slot++) {
            HostPort address = slot == 0 ? TestPorts.next() : peers.address();
            nodes.add(new ClusterNode(Map.of(WireVersion.V0_4, address), address, address));
        }
        config = ClusterConfigs.withTiming(
                ClusterConfigs.plain(0, nodes, directory, IdentityFingerprint.parse("ab".repeat(32))), timing);
        messages = new PeerMessages(config);
        // Write a term file, because a node that finds one does not count as new, and so may vote immediately.
        new RaftMetadataFiles(Files.createDirectories(NodeFiles.of(config).log())).writeTerm(0);
        Files.createDirectory(NodeFiles.of(config).snapshots());
        node = start();
    }

    private RaftNode start() throws IOException {
        replica = new Replica();
        return RaftNodeFactory.start(config, replica, new Events(), System::nanoTime);
    }

    void restart() throws IOException {
        stop();
        node = start();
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
