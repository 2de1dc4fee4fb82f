package io.ticketing.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FrameWriterTest {
    private final List<String> calls = new ArrayList<>();
    private final EmbeddedChannel channel =
            new EmbeddedChannel(new ChannelOutboundHandlerAdapter() {
                @Override
                public void write(ChannelHandlerContext context, Object frames, ChannelPromise promise) {
                    calls.add("write " + ((ByteBuf) frames).readableBytes());
                    ((ByteBuf) frames).release();
                }

                @Override
                public void close(ChannelHandlerContext context, ChannelPromise promise) {
                    calls.add("close");
                }
            }) {
                // An embedded channel runs its tasks before it closes, which a real one does not.
                @Override
                public void runPendingTasks() {}
            };
    private final FrameWriter writer = new FrameWriter(channel, () -> {});

    @Test
    void theLastFramesReachTheChannelInOneBufferBeforeItCloses() {
        writer.write(WireTap.NONE, frame -> frame.writeZero(10));
        writer.write(WireTap.NONE, frame -> frame.writeZero(20));
        assertThat(calls).isEmpty();

        writer.close();

        assertThat(calls).containsExactly("write 30", "close");
    }
}
