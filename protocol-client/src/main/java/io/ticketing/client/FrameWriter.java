package io.ticketing.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import java.util.function.Consumer;

/**
 * Writes the frames of one connection, and flushes once for all frames written in one iteration of the event loop. Use
 * it only on the client's event loop.
 */
final class FrameWriter {
    /** The initial buffer size. It fits any request for one key, so the buffer rarely has to grow. */
    private static final int FRAME_BYTES = 160;

    private final Channel channel;
    private final Runnable onWrite;
    private boolean flushPending;

    FrameWriter(Channel channel, Runnable onWrite) {
        this.channel = channel;
        this.onWrite = onWrite;
    }

    void write(WireTap tap, Consumer<ByteBuf> encoder) {
        ByteBuf frame = channel.alloc().buffer(FRAME_BYTES);
        encoder.accept(frame);
        if (!tap.equals(WireTap.NONE)) {
            tap.sent(ByteBufUtil.getBytes(frame));
        }
        var unused = channel.write(frame, channel.voidPromise());
        onWrite.run();
        if (!flushPending) {
            flushPending = true;
            channel.eventLoop().execute(this::flush);
        }
    }

    private void flush() {
        flushPending = false;
        channel.flush();
    }
}
