package io.ticketing.wire.v03;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.ticketing.protocol.Key;
import io.ticketing.wire.FrameType;
import io.ticketing.wire.WireReader;
import io.ticketing.wire.v03.request.Acquire;
import io.ticketing.wire.v03.request.Malformed;
import io.ticketing.wire.v03.request.Release;
import io.ticketing.wire.v03.request.Request;
import io.ticketing.wire.v03.request.RequestType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the requests of wire protocol 0.3 for a server. It reads the fixed fields by their length, because they may
 * contain LF, and then the key up to its LF. It buffers at most one incomplete frame. After a {@link Malformed} request
 * that loses the framing, it discards all further input.
 *
 * <p>Keep-alives are not passed on. If a read contained only keep-alives, the decoder answers with one keep-alive,
 * which shows the client that the server is alive.
 */
public final class RequestDecoder extends ByteToMessageDecoder implements WireReader {
    private static final byte LF = '\n';
    private static final RequestType[] TYPES = RequestType.values();

    private boolean lost;
    private boolean readKeepAlive;
    private boolean readMore;

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        readNext(in, out);
    }

    @Override
    public void readNext(ByteBuf in, List<Object> out) {
        if (lost) {
            in.skipBytes(in.readableBytes());
            return;
        }
        byte opcode = in.getByte(in.readerIndex());
        readKeepAlive |= opcode == LF;
        readMore |= opcode != LF;
        RequestType type = FrameType.find(TYPES, opcode);
        if (type != null) {
            decodeFrame(in, type, out);
        } else if (opcode == LF) {
            in.skipBytes(1);
        } else {
            lose(Malformed.Reason.BAD_OPCODE, in, out);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) throws Exception {
        // Answer only while the channel is writable, so that a client that never reads cannot fill the heap.
        if (readKeepAlive && !readMore && context.channel().isWritable()) {
            var unused = context.writeAndFlush(context.alloc().buffer(1).writeByte(LF));
        }
        readKeepAlive = false;
        readMore = false;
        super.channelReadComplete(context);
    }

    private void decodeFrame(ByteBuf in, RequestType type, List<Object> out) {
        int keyStart = in.readerIndex() + 1 + type.fixedBytes();
        int available = in.writerIndex() - keyStart;
        if (available < 1) {
            return;
        }
        int keyLength = in.bytesBefore(keyStart, Math.min(available, Key.MAX_BYTES + 1), LF);
        if (keyLength >= 0) {
            out.add(readFrame(in.skipBytes(1), type, keyLength));
        } else if (available > Key.MAX_BYTES) {
            lose(Malformed.Reason.TOO_LONG, in, out);
        }
    }

    private static Request readFrame(ByteBuf in, RequestType type, int keyLength) {
        return switch (type) {
            case ACQUIRE -> readAcquire(in, keyLength);
            case RELEASE -> readRelease(in, keyLength);
        };
    }

    private static Request readAcquire(ByteBuf in, int keyLength) {
        int waitSeconds = in.readUnsignedShort();
        int leaseSeconds = in.readUnsignedShort();
        long owner = in.readLong();
        Key key = readKey(in, keyLength);
        if (key == null) {
            return new Malformed(Malformed.Reason.BAD_KEY);
        }
        return leaseSeconds == 0
                ? new Malformed(Malformed.Reason.BAD_LEASE)
                : new Acquire(waitSeconds, leaseSeconds, owner, key);
    }

    private static Request readRelease(ByteBuf in, int keyLength) {
        long fencingToken = in.readLong();
        Key key = readKey(in, keyLength);
        return key == null ? new Malformed(Malformed.Reason.BAD_KEY) : new Release(fencingToken, key);
    }

    private static @Nullable Key readKey(ByteBuf in, int keyLength) {
        byte[] bytes = new byte[keyLength];
        in.readBytes(bytes).skipBytes(1);
        return Key.adopt(bytes);
    }

    private void lose(Malformed.Reason reason, ByteBuf in, List<Object> out) {
        lost = true;
        in.skipBytes(in.readableBytes());
        out.add(new Malformed(reason));
    }
}
