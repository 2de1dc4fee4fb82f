package io.ticketing.wire.v04;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.ticketing.problem.Problem;
import io.ticketing.wire.FrameType;
import io.ticketing.wire.ProtocolException;
import io.ticketing.wire.WireReader;
import java.util.List;

/**
 * Decodes the frames of wire protocol 0.4, which consist of an opcode, a body length and a body. It validates the
 * header before it waits for the body, so it never buffers more than one valid frame. An invalid frame causes a
 * {@link ProtocolException}, and all further input is discarded.
 */
abstract class FrameDecoder<T extends FrameType> extends ByteToMessageDecoder implements WireReader {
    private final T[] table;
    private boolean lost;

    /** Creates a decoder for these frame types, which it passes to {@link #allows} and {@link #read}. */
    FrameDecoder(T[] table) {
        this.table = table;
    }

    /** Returns whether a frame of this type may have a body of this length. */
    abstract boolean allows(T type, int bodyLength);

    /** Decodes a body whose length {@link #allows} has accepted. */
    abstract Object read(T type, ByteBuf body);

    @Override
    protected final void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        readNext(in, out);
    }

    @Override
    public final void readNext(ByteBuf in, List<Object> out) {
        if (lost) {
            in.skipBytes(in.readableBytes());
        } else if (in.readableBytes() >= WireLimits.HEADER_BYTES) {
            decodeFrame(in, out);
        }
    }

    private void decodeFrame(ByteBuf in, List<Object> out) {
        byte opcode = in.getByte(in.readerIndex());
        int bodyLength = in.getUnsignedShort(in.readerIndex() + 1);
        T type = FrameType.find(table, opcode);
        if (type == null || !allows(type, bodyLength)) {
            lose(in);
            throw new ProtocolException(Problem.of("wire.frame", String.format("0x%02x", opcode), bodyLength));
        }
        if (in.readableBytes() >= WireLimits.HEADER_BYTES + bodyLength) {
            in.skipBytes(WireLimits.HEADER_BYTES);
            out.add(readOrLose(type, in.readSlice(bodyLength), in));
        }
    }

    private Object readOrLose(T type, ByteBuf body, ByteBuf in) {
        try {
            return read(type, body);
        } catch (ProtocolException broken) {
            lose(in);
            throw broken;
        }
    }

    private void lose(ByteBuf in) {
        lost = true;
        in.skipBytes(in.readableBytes());
    }

    /** Reads a 64-bit number, and throws a {@link ProtocolException} if it is 0. */
    static long readNonZero(ByteBuf body, String name) {
        long number = body.readLong();
        if (number == 0) {
            throw new ProtocolException(Problem.of("wire.zero", name));
        }
        return number;
    }
}
