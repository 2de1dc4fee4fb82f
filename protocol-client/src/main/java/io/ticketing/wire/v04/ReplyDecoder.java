package io.ticketing.wire.v04;

import io.netty.buffer.ByteBuf;
import io.ticketing.protocol.Field;
import io.ticketing.wire.ProtocolException;
import io.ticketing.wire.v04.reply.Reply;
import io.ticketing.wire.v04.reply.ReplyType;

/**
 * Decodes the replies of wire protocol 0.4 for a client. Any invalid frame causes a {@link ProtocolException}. See
 * {@code docs/wire.md}.
 */
public final class ReplyDecoder extends FrameDecoder<ReplyType> {
    /** Creates a decoder for one connection. */
    public ReplyDecoder() {
        super(ReplyType.values());
    }

    @Override
    boolean allows(ReplyType type, int bodyLength) {
        return bodyLength == type.fixedBytes();
    }

    @Override
    Reply read(ReplyType type, ByteBuf body) {
        long requestId = 0;
        long value = 0;
        for (Field field : type.fields()) {
            if (field == Field.REQUEST_ID) {
                requestId = readNonZero(body, "request id");
            } else {
                value = field == Field.TOKEN ? readNonZero(body, "token") : readNumber(field, body);
            }
        }
        return type.reply(requestId, value);
    }

    private static long readNumber(Field field, ByteBuf in) {
        long number = 0;
        for (int i = 0; i < field.bytes(); i++) {
            number = (number << Byte.SIZE) | in.readUnsignedByte();
        }
        return number;
    }
}
