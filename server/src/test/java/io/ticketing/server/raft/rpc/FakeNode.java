package io.ticketing.server.raft.rpc;

import io.ticketing.protocol.HostPort;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.RaftClientReplyProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerReplyProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerRequestProto;

/** A fake raft port that sends the replies that a test supplies, on any number of connections. */
public final class FakeNode implements Closeable {
    private final ServerSocket port;
    private final AtomicInteger changes = new AtomicInteger();

    public FakeNode() {
        try {
            port = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        } catch (IOException noPort) {
            throw new UncheckedIOException(noPort);
        }
    }

    public HostPort address() {
        return new HostPort("127.0.0.1", port.getLocalPort());
    }

    /** Starts answering status requests with {@code info}, and change requests with {@code toChanges}. */
    public void answer(NodeInfo info, RaftClientReplyProto toChanges) {
        Thread.startVirtualThread(() -> accept(request -> {
            if (request.hasGroupInfoRequest()) {
                return info.asReply();
            }
            changes.incrementAndGet();
            return RaftNettyServerReplyProto.newBuilder()
                    .setRaftClientReply(toChanges)
                    .build();
        }));
    }

    public int changesAskedFor() {
        return changes.get();
    }

    private void accept(Function<RaftNettyServerRequestProto, RaftNettyServerReplyProto> replies) {
        try {
            while (true) {
                Socket socket = port.accept();
                Thread.startVirtualThread(() -> serve(socket, replies));
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private static void serve(Socket socket, Function<RaftNettyServerRequestProto, RaftNettyServerReplyProto> replies) {
        try (socket) {
            while (true) {
                var request = RaftNettyServerRequestProto.parseFrom(MessageFraming.read(socket.getInputStream()));
                MessageFraming.write(replies.apply(request), socket.getOutputStream());
            }
        } catch (IOException ended) {
            // The client has closed the connection.
        }
    }

    @Override
    public void close() throws IOException {
        port.close();
    }
}
