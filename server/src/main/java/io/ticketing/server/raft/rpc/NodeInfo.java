package io.ticketing.server.raft.rpc;

import org.apache.ratis.proto.RaftProtos.GroupInfoReplyProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerReplyProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;

/**
 * A node's reply to a status request.
 *
 * @param report the bytes from {@link RpcHooks#report}, or empty from an older release
 */
public record NodeInfo(GroupInfoReplyProto group, ByteString report) {
    /** A protobuf field number that Ratis does not use, so that older releases ignore the report. */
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
