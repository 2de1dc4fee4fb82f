package io.ticketing.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.socket.DuplexChannel;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes the frames of one connection. The frames of one iteration of the event loop share a buffer and a flush. Use
 * it only on the client's event loop.
 */
final class FrameWriter {
    private static final int INITIAL_BYTES = 1_024;

    /** A buffer of this size goes to the channel, so that a burst is not copied into ever larger buffers. */
    private static final int FULL_BYTES = 16 * 1_024;

    private final Channel channel;
    private final Runnable onWrite;
    private @Nullable ByteBuf batch;
    private boolean hasEndedOutput;

    FrameWriter(Channel channel, Runnable onWrite) {
        this.channel = channel;
        this.onWrite = onWrite;
    }

    void write(WireTap tap, Consumer<ByteBuf> encoder) {
        if (hasEndedOutput) {
            return;
        }
        ByteBuf frames = batch();
        int start = frames.writerIndex();
        encoder.accept(frames);
        if (!tap.equals(WireTap.NONE)) {
            tap.sent(ByteBufUtil.getBytes(frames, start, frames.writerIndex() - start));
        }
        onWrite.run();
        if (frames.readableBytes() >= FULL_BYTES) {
            writeBatch();
        }
    }

    private ByteBuf batch() {
        if (batch == null) {
            channel.eventLoop().execute(this::flush);
            batch = channel.alloc().buffer(INITIAL_BYTES);
        }
        return batch;
    }

    /**
     * Sends the last frames and shuts down the socket's output. Later keep-alives are dropped, because a failed write
     * would end the input too. TLS sends no close_notify here, because in TLS 1.2 that ends both directions.
     */
    void endOutput() {
        if (!hasEndedOutput) {
            hasEndedOutput = true;
            writeBatch();
            var unused = channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> {
                var unusedShutdown = ((DuplexChannel) channel).shutdownOutput();
            });
        }
    }

    /** Closes the connection. The channel gets the last frames first, because TLS sends those as it closes. */
    void close() {
        writeBatch();
        var unused = channel.close();
    }

    private void writeBatch() {
        ByteBuf frames = batch;
        if (frames != null) {
            batch = null;
            var unused = channel.write(frames, channel.voidPromise());
        }
    }

    private void flush() {
        writeBatch();
        channel.flush();
    }
}
