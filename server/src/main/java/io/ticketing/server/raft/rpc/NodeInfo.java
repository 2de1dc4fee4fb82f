package io.ticketing.server.raft.rpc;

import org.apache.ratis.proto.RaftProtos.GroupInfoReplyProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerReplyProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/**
 * A node's reply to a status request.
 *
 * @param report the encoded status that this project adds to Ratis' reply (see {@link RpcHooks#report})
 */
public record NodeInfo(GroupInfoReplyProto group, ByteString report) {
    static NodeInfo of(RaftNettyServerReplyProto reply) {
        return new NodeInfo(reply.getGroupInfoReply(), Attachment.of(reply));
    }

    RaftNettyServerReplyProto asReply() {
        return Attachment.added(RaftNettyServerReplyProto.newBuilder().setGroupInfoReply(group), report);
    }
}
