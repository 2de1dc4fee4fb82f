package io.ticketing.server.relay;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ticketing.wire.ProtocolException;
import io.ticketing.wire.WireReader;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Splits one direction of a connection into frames, and keeps an incomplete frame until its rest arrives. */
final class FrameStream {
    private static final byte[] NOTHING = {};

    private final List<Object> decoded = new ArrayList<>(1);
    private byte[] incomplete = NOTHING;
    private int frameStart;

    /** Returns the incomplete frame followed by the new bytes. The caller owns the result in place of the argument. */
    ByteBuf joined(ByteBuf received) {
        if (incomplete.length == 0) {
            return received;
        }
        ByteBuf joined = received.alloc()
                .ioBuffer(incomplete.length + received.readableBytes())
                .writeBytes(incomplete)
                .writeBytes(received);
        received.release();
        incomplete = NOTHING;
        return joined;
    }

    /** Reads the next message and skips bytes that are not one. Returns null if no complete frame is left. */
    @Nullable
    Object next(WireReader reader, ByteBuf in) {
        while (in.isReadable()) {
            frameStart = in.readerIndex();
            try {
                reader.readNext(in, decoded);
            } catch (ProtocolException invalid) {
                // The reader skips everything from now on. Whether the connection ends is up to the receiver.
                continue;
            }
            if (!decoded.isEmpty()) {
                return decoded.removeLast();
            }
            if (in.readerIndex() == frameStart) {
                incomplete = new byte[in.readableBytes()];
                in.getBytes(frameStart, incomplete);
                break;
            }
        }
        return null;
    }

    /** Returns the index at which the frame of the last message began. */
    int frameStart() {
        return frameStart;
    }

    /** Removes and returns the incomplete frame, which may be empty. */
    ByteBuf takeIncomplete() {
        ByteBuf rest = Unpooled.wrappedBuffer(incomplete);
        incomplete = NOTHING;
        return rest;
    }
}
