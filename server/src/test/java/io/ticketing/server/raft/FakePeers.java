package io.ticketing.server.raft;

import io.ticketing.protocol.HostPort;
import io.ticketing.server.raft.rpc.NodeFrames;
import io.ticketing.server.raft.rpc.NodeInfo;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerReplyProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerRequestProto;
import org.apache.ratis.protocol.RaftPeerId;

/** One port that acts as all peers of a node. The peers refuse every vote unless a test supplies other answers. */
final class FakePeers implements Closeable {
    private final ServerSocket port = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final List<RaftNettyServerRequestProto> receivedRequests = new CopyOnWriteArrayList<>();
    private final Map<Integer, NodeInfo> statuses = new ConcurrentHashMap<>();
    private final Set<Integer> closedSlots = ConcurrentHashMap.newKeySet();
    private final AtomicInteger statusRequests = new AtomicInteger();
    private volatile Function<RaftNettyServerRequestProto, CompletableFuture<RaftNettyServerReplyProto>> answers =
            request -> CompletableFuture.completedFuture(vote(request, false));

    FakePeers() throws IOException {
        Thread.startVirtualThread(this::accept);
    }

    HostPort address() {
        return new HostPort("127.0.0.1", port.getLocalPort());
    }

    /** Sets the function that answers requests. Each reply is sent when its future completes. */
    void answer(Function<RaftNettyServerRequestProto, CompletableFuture<RaftNettyServerReplyProto>> from) {
        answers = from;
    }

    /** Sets a peer's answer to requests for its status. Without one, it answers with an error. */
    void report(int slot, NodeInfo status) {
        statuses.put(slot, status);
    }

    /** Ends each connection on which this peer's status is requested, as a proxy before a closed port does. */
    void closePort(int slot) {
        closedSlots.add(slot);
    }

    int statusRequests() {
        return statusRequests.get();
    }

    /** Returns the Raft requests that the node has sent so far. */
    List<RaftNettyServerRequestProto> receivedRequests() {
        return List.copyOf(receivedRequests);
    }

    static RaftNettyServerReplyProto vote(RaftNettyServerRequestProto request, boolean isGranted) {
        RequestVoteRequestProto vote = request.getRequestVoteRequest();
        var reply = RaftNettyServerReplyProto.newBuilder();
        reply.getRequestVoteReplyBuilder()
                .setTerm(vote.getCandidateTerm())
                .getServerReplyBuilder()
                .setReplyId(vote.getServerRequest().getReplyId())
                .setSuccess(isGranted);
        return reply.build();
    }

    private void accept() {
        try {
            while (true) {
                Socket socket = port.accept();
                Thread.startVirtualThread(() -> serve(socket));
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            while (true) {
                var request = RaftNettyServerRequestProto.parseFrom(NodeFrames.next(socket.getInputStream()));
                socket.getOutputStream().write(replyTo(request));
            }
        } catch (IOException ended) {
            // One side has closed the connection.
        }
    }

    private byte[] statusOf(int slot) throws IOException {
        statusRequests.incrementAndGet();
        if (closedSlots.contains(slot)) {
            throw new EOFException();
        }
        NodeInfo status = statuses.get(slot);
        if (status != null) {
            return NodeFrames.write(status);
        }
        var refusal = RaftNettyServerReplyProto.newBuilder();
        refusal.getExceptionReplyBuilder().clearException();
        return NodeFrames.write(refusal.build());
    }

    private byte[] replyTo(RaftNettyServerRequestProto request) throws IOException {
        if (request.hasGroupInfoRequest()) {
            return statusOf(RaftPeers.slotOf(RaftPeerId.valueOf(
                    request.getGroupInfoRequest().getRpcRequest().getReplyId())));
        }
        CompletableFuture<RaftNettyServerReplyProto> reply = answers.apply(request);
        receivedRequests.add(request);
        return NodeFrames.write(reply.join());
    }

    @Override
    public void close() throws IOException {
        port.close();
    }
}
