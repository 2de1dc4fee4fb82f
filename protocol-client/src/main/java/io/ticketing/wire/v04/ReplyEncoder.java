package io.ticketing.wire.v04;

import io.netty.buffer.ByteBuf;
import io.ticketing.protocol.Field;
import io.ticketing.wire.v04.reply.Answer;
import io.ticketing.wire.v04.reply.Reply;
import io.ticketing.wire.v04.reply.ReplyType;

/** Encodes the replies of wire protocol 0.4 for a server. */
public final class ReplyEncoder {
    private ReplyEncoder() {}

    /** Writes one reply. */
    public static void encode(Reply reply, ByteBuf out) {
        ReplyType type = reply.type();
        out.writeByte(type.opcode()).writeShort(type.fixedBytes());
        for (Field field : type.fields()) {
            long number = field == Field.REQUEST_ID ? ((Answer) reply).requestId() : ReplyType.valueIn(reply);
            for (int i = field.bytes() - 1; i >= 0; i--) {
                out.writeByte((int) (number >>> (i * Byte.SIZE)));
            }
        }
    }
}
