package io.ticketing.wire.v03;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.ticketing.protocol.Field;
import io.ticketing.protocol.Key;
import io.ticketing.wire.FrameType;
import io.ticketing.wire.WireReader;
import io.ticketing.wire.v03.reply.Busy;
import io.ticketing.wire.v03.reply.ErrorReply;
import io.ticketing.wire.v03.reply.Granted;
import io.ticketing.wire.v03.reply.KeepAlive;
import io.ticketing.wire.v03.reply.LeaderChanged;
import io.ticketing.wire.v03.reply.Moved;
import io.ticketing.wire.v03.reply.NotCurrent;
import io.ticketing.wire.v03.reply.Released;
import io.ticketing.wire.v03.reply.Reply;
import io.ticketing.wire.v03.reply.ReplyType;
import io.ticketing.wire.v03.reply.Skipped;
import io.ticketing.wire.v03.reply.TimedOut;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;

/**
 * Decodes the replies of wire protocol 0.3 for a client. It buffers at most one incomplete frame, and discards a frame
 * whose text is over 192 bytes without buffering it. Like the published Python and Rust clients, it skips a frame with
 * an unknown opcode up to the next LF.
 */
public final class ReplyDecoder extends ByteToMessageDecoder implements WireReader {
    private static final byte LF = '\n';
    private static final ReplyType[] TYPES = ReplyType.values();

    private boolean skipping;
    private byte skippedOpcode;

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        readNext(in, out);
    }

    @Override
    public void readNext(ByteBuf in, List<Object> out) {
        if (skipping) {
            skipToLf(in, out);
            return;
        }
        byte opcode = in.getByte(in.readerIndex());
        if (opcode == LF) {
            in.skipBytes(1);
            out.add(new KeepAlive());
        } else {
            decodeFrame(in, opcode, out);
        }
    }

    private void decodeFrame(ByteBuf in, byte opcode, List<Object> out) {
        ReplyType type = FrameType.find(TYPES, opcode);
        if (type == null) {
            skip(in, opcode, out);
            return;
        }
        int textStart = in.readerIndex() + 1 + type.fixedBytes();
        int available = in.writerIndex() - textStart;
        if (available < 1) {
            return;
        }
        int textLength = in.bytesBefore(textStart, Math.min(available, WireLimits.MAX_REPLY_TEXT_BYTES + 1), LF);
        if (textLength >= 0) {
            out.add(readFrame(in, type, textLength));
        } else if (available > WireLimits.MAX_REPLY_TEXT_BYTES) {
            in.readerIndex(textStart);
            skip(in, opcode, out);
        }
    }

    private void skip(ByteBuf in, byte opcode, List<Object> out) {
        skipping = true;
        skippedOpcode = opcode;
        skipToLf(in, out);
    }

    private static Reply readFrame(ByteBuf in, ReplyType type, int textLength) {
        byte opcode = in.readByte();
        long token = type.fields().contains(Field.TOKEN) ? in.readLong() : 0;
        long owner = type.fields().contains(Field.OWNER) ? in.readLong() : 0;
        byte[] text = new byte[textLength];
        in.readBytes(text).skipBytes(1);
        return switch (type) {
            case GRANTED -> withKey(opcode, text, key -> new Granted(token, owner, key));
            case TIMED_OUT -> withKey(opcode, text, key -> new TimedOut(owner, key));
            case BUSY -> withKey(opcode, text, key -> new Busy(owner, key));
            case RELEASED -> withKey(opcode, text, key -> new Released(token, key));
            case NOT_CURRENT -> withKey(opcode, text, key -> new NotCurrent(token, key));
            case MOVED -> new Moved(new String(text, StandardCharsets.UTF_8));
            case LEADER_CHANGED -> new LeaderChanged(new String(text, StandardCharsets.UTF_8));
            case ERROR -> new ErrorReply(new String(text, StandardCharsets.UTF_8));
            case KEEP_ALIVE, SKIPPED -> throw new IllegalStateException(type + " has no frame to read.");
        };
    }

    private static Reply withKey(byte opcode, byte[] text, Function<Key, Reply> reply) {
        Key key = Key.adopt(text);
        return key == null ? new Skipped(opcode) : reply.apply(key);
    }

    private void skipToLf(ByteBuf in, List<Object> out) {
        int length = in.bytesBefore(LF);
        if (length < 0) {
            in.skipBytes(in.readableBytes());
            return;
        }
        in.skipBytes(length + 1);
        skipping = false;
        out.add(new Skipped(skippedOpcode));
    }
}
