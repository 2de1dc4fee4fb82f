package io.ticketing.server.raft.rpc;

import org.apache.ratis.proto.RaftProtos.GroupInfoReplyProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerReplyProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;

/**
 * A node's account of itself.
 *
 * @param report see {@link PeerRules#report}; empty from a release that has none
 */
public record NodeInfo(GroupInfoReplyProto group, ByteString report) {
    /** A field that Ratis does not have, so that releases without reports pass over it. */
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
