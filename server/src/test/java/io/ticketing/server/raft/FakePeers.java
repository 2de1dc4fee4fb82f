package io.ticketing.server.raft;

import io.ticketing.protocol.HostPort;
import io.ticketing.server.raft.rpc.NodeFrames;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerReplyProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerRequestProto;

/** One port that acts as all peers of a node. The peers refuse every vote unless a test supplies other answers. */
final class FakePeers implements Closeable {
    private final ServerSocket port = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final List<RaftNettyServerRequestProto> receivedRequests = new CopyOnWriteArrayList<>();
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
                socket.getOutputStream().write(NodeFrames.write(replyTo(request)));
            }
        } catch (IOException ended) {
            // The node has closed the connection.
        }
    }

    private RaftNettyServerReplyProto replyTo(RaftNettyServerRequestProto request) {
        if (request.hasGroupInfoRequest()) {
            var refusal = RaftNettyServerReplyProto.newBuilder();
            refusal.getExceptionReplyBuilder().clearException();
            return refusal.build();
        }
        CompletableFuture<RaftNettyServerReplyProto> reply = answers.apply(request);
        receivedRequests.add(request);
        return reply.join();
    }

    @Override
    public void close() throws IOException {
        port.close();
    }
}
