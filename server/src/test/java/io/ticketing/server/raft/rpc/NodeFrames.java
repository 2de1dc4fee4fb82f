package io.ticketing.server.raft.rpc;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerReplyProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;

/** Gives tests in other packages access to the encoding of messages between nodes. */
public final class NodeFrames {
    private NodeFrames() {}

    public static byte[] write(NodeInfo info) throws IOException {
        return write(info.asReply());
    }

    public static byte[] write(MessageLite message) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        MessageFraming.write(message, out);
        return out.toByteArray();
    }

    /** Reads the bytes of the next message. */
    public static byte[] next(InputStream in) throws IOException {
        return MessageFraming.read(in);
    }

    public static RaftNettyServerRequestProto readRequest(byte[] bytes) throws IOException {
        return RaftNettyServerRequestProto.parseFrom(MessageFraming.read(new ByteArrayInputStream(bytes)));
    }

    public static RaftNettyServerReplyProto answer(
            RaftNettyServerRequestProto request, RaftServer server, RpcHooks hooks) {
        return new RpcHandler(server, hooks, new FollowerWriteLock(server))
                .handle(request)
                .join();
    }

    public static RaftNettyServerReplyProto withAttachment(RaftNettyServerReplyProto reply, byte[] bytes) {
        return Attachment.added(reply.toBuilder(), ByteString.copyFrom(bytes));
    }

    public static byte[] attachmentOf(RaftNettyServerReplyProto reply) {
        return Attachment.of(reply).toByteArray();
    }

    public static NodeInfo read(byte[] bytes) throws IOException {
        return NodeInfo.of(RaftNettyServerReplyProto.parseFrom(MessageFraming.read(new ByteArrayInputStream(bytes))));
    }
}
