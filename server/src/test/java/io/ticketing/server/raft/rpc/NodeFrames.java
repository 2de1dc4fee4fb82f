package io.ticketing.server.raft.rpc;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerReplyProto;

/** A node's account of itself as it stands on a socket, for the tests of other packages. */
public final class NodeFrames {
    private NodeFrames() {}

    public static byte[] write(NodeInfo info) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Envelopes.write(info.asReply(), out);
        return out.toByteArray();
    }

    public static NodeInfo read(byte[] bytes) throws IOException {
        return NodeInfo.of(RaftNettyServerReplyProto.parseFrom(Envelopes.read(new ByteArrayInputStream(bytes))));
    }
}
