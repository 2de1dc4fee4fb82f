package io.ticketing.server.raft.rpc;

import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerReplyProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;

/** The bytes that this project adds to one of Ratis' replies. Their meaning depends on the kind of reply. */
final class Attachment {
    /** Ratis does not use this field number, so a release that expects no attachment ignores it. */
    private static final int FIELD = 1_000;

    private Attachment() {}

    static RaftNettyServerReplyProto added(RaftNettyServerReplyProto.Builder reply, ByteString bytes) {
        UnknownFieldSet.Field field =
                UnknownFieldSet.Field.newBuilder().addLengthDelimited(bytes).build();
        return reply.setUnknownFields(
                        UnknownFieldSet.newBuilder().addField(FIELD, field).build())
                .build();
    }

    /** Returns the reply's attachment, which is empty if it has none. */
    static ByteString of(RaftNettyServerReplyProto reply) {
        return ByteString.copyFrom(reply.getUnknownFields().getField(FIELD).getLengthDelimitedList());
    }
}
