package io.ticketing.observer;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.CorruptedFrameException;
import io.ticketing.problem.Problem;
import io.ticketing.wire.ProtocolException;
import java.util.List;

/**
 * Decodes frames that consist of a varint32 length and that many bytes. It rejects a length over the limit before it
 * buffers the frame.
 */
final class VarintFrameDecoder extends ByteToMessageDecoder {
    private static final int MAX_VARINT_BYTES = 5;

    private final int maxFrameBytes;
    private boolean dead;

    /**
     * The event that is fired for an incomplete frame. It shows that the peer is alive, because on a slow link a frame
     * may take longer than a heartbeat.
     */
    enum PartOfFrame {
        CAME
    }

    VarintFrameDecoder(int maxFrameBytes) {
        this.maxFrameBytes = maxFrameBytes;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (dead) {
            in.skipBytes(in.readableBytes());
            return;
        }
        in.markReaderIndex();
        long length = readVarint(in);
        if (length < 0 || in.readableBytes() < length) {
            in.resetReaderIndex();
            context.fireUserEventTriggered(PartOfFrame.CAME);
        } else {
            out.add(in.readRetainedSlice((int) length));
        }
    }

    /** Reads the length, or returns -1 if some of its bytes have not arrived yet. */
    private long readVarint(ByteBuf in) {
        long value = 0;
        for (int i = 0; i < MAX_VARINT_BYTES; i++) {
            if (!in.isReadable()) {
                return -1;
            }
            byte next = in.readByte();
            value |= (long) (next & 0x7F) << (7 * i);
            if (next >= 0) {
                return checked(value, in);
            }
        }
        throw refuse(Problem.of("frame.length"), in);
    }

    private long checked(long length, ByteBuf in) {
        if (length > maxFrameBytes) {
            throw refuse(Problem.of("frame.limit", length, maxFrameBytes), in);
        }
        return length;
    }

    private CorruptedFrameException refuse(Problem what, ByteBuf in) {
        dead = true;
        in.skipBytes(in.readableBytes());
        return new CorruptedFrameException(what.toString(), new ProtocolException(what));
    }
}
