package io.ticketing.server.raft.rpc;

import org.apache.ratis.proto.RaftProtos.GroupInfoReplyProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerReplyProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;

/**
 * A node's reply to a status request.
 *
 * @param report the encoded status that this project adds to Ratis' reply (see {@link RpcHooks#report}), or empty from
 *     an older release
 */
public record NodeInfo(GroupInfoReplyProto group, ByteString report) {
    /**
     * The protobuf field that carries this project's additional status. Ratis does not use this number, so older
     * releases ignore the field.
     */
    private static final int REPORT_FIELD = 1_000;

    static NodeInfo of(RaftNettyServerReplyProto reply) {
        return new NodeInfo(
                reply.getGroupInfoReply(),
                ByteString.copyFrom(
                        reply.getUnknownFields().getField(REPORT_FIELD).getLengthDelimitedList()));
    }

    RaftNettyServerReplyProto asReply() {
        UnknownFieldSet.Field field =
                UnknownFieldSet.Field.newBuilder().addLengthDelimited(report).build();
        return RaftNettyServerReplyProto.newBuilder()
                .setGroupInfoReply(group)
                .setUnknownFields(UnknownFieldSet.newBuilder()
                        .addField(REPORT_FIELD, field)
                        .build())
                .build();
    }
}
