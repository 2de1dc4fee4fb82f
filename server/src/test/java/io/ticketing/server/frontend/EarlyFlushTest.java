package io.ticketing.server.frontend;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.auth.Credential;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.loop.ManualLoopThread;
import io.ticketing.server.single.InMemoryLockLoop;
import io.ticketing.server.wire04.Identity;
import io.ticketing.server.wire04.ServerWire04;
import io.ticketing.wire.v04.RequestEncoder;
import io.ticketing.wire.v04.request.Acquire;
import io.ticketing.wire.v04.request.Release;
import io.ticketing.wire.v04.request.Request;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the replies to many requests that arrive in one read. */
class EarlyFlushTest {
    private static final int EARLY = EarlyFlush.AFTER_REQUESTS;
    private static final int GRANT_BYTES = 19;

    private final ManualLoopThread thread = new ManualLoopThread();
    private final InMemoryLockLoop loop = new InMemoryLockLoop(LockLimits.DEFAULT, 0, thread, thread);
    private final FrontEndContext context =
            FrontEndContexts.of(loop, new DefaultChannelGroup(GlobalEventExecutor.INSTANCE));
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private long lastId;

    @BeforeEach
    void connect() {
        ServerWire04 wire = new ServerWire04(Identity.single());
        channel.pipeline()
                .addLast(wire.requestDecoder(), ClientConnection.open(context, wire, channel, Credential.NONE));
    }

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    private Acquire acquire(String key) {
        return new Acquire(++lastId, 30, 30, KeySet.of(Key.of(key)));
    }

    private List<Acquire> acquiresOfFreeKeys(int count) {
        return IntStream.range(0, count)
                .mapToObj(_ -> acquire("free-" + lastId))
                .toList();
    }

    @Test
    void aShortReadGetsOneWriteAndALongReadGetsTwo() {
        channel.writeInbound(acquiresOfFreeKeys(3).toArray());
        channel.writeInbound(acquiresOfFreeKeys(5 * EARLY).toArray());

        assertThat(channel.outboundMessages())
                .map(write -> ((ByteBuf) write).readableBytes() / GRANT_BYTES)
                .containsExactly(3, EARLY, 4 * EARLY);
    }

    @Test
    void nothingIsWrittenWhileTheSocketMayHoldMoreRequests() {
        ByteBuf filled = encoded(acquiresOfFreeKeys(3 * EARLY));
        channel.writeInbound(
                filled.capacity(filled.readableBytes()),
                encoded(acquiresOfFreeKeys(2 * EARLY)).ensureWritable(1));

        assertThat(channel.outboundMessages())
                .map(write -> ((ByteBuf) write).readableBytes() / GRANT_BYTES)
                .containsExactly(4 * EARLY, EARLY);
    }

    @Test
    void nothingIsWrittenEarlyInTheReadThatEndsTheHandshake() {
        // The handshake's decoder passes the rest of that read on from behind the first handler.
        channel.pipeline().firstContext().fireChannelRead(encoded(acquiresOfFreeKeys(3 * EARLY)));
        assertThat(channel.outboundMessages()).isEmpty();
        channel.flushInbound();

        assertThat(channel.outboundMessages()).hasSize(1);
    }

    @Test
    void aGrantThatWaitedInTheBufferThroughAPauseIsTakenBack() {
        channel.pipeline().fireChannelRead(acquire("k"));
        assertThat(loop.state().keyCount()).isOne();
        thread.advanceSeconds(16);
        channel.pipeline().fireChannelReadComplete();

        assertThat(channel.outboundMessages()).noneMatch(write -> ((ByteBuf) write).isReadable());
        assertThat(channel.isOpen()).isFalse();
        assertThat(loop.state().keyCount()).isZero();
    }

    private ByteBuf encoded(List<Acquire> requests) {
        ByteBuf bytes = channel.alloc().buffer();
        requests.forEach(request -> RequestEncoder.encode(request, bytes));
        return bytes;
    }

    @Test
    void afterAFailedWriteTheRestOfTheReadReleasesButDoesNotQueue() {
        channel.writeInbound(acquire("released"), acquire("kept"));
        channel.pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
            @Override
            public void write(ChannelHandlerContext handler, Object bytes, ChannelPromise promise) {
                ((ByteBuf) bytes).release();
                promise.tryFailure(new IOException("Connection reset"));
            }
        });
        List<Request> read = new ArrayList<>(acquiresOfFreeKeys(EARLY));
        read.add(acquire("kept"));
        read.add(new Release(++lastId, 1, KeySet.of(Key.of("released"))));

        channel.writeInbound(read.toArray());

        assertThat(loop.state().waiterCount()).isZero();
        assertThat(loop.state().keys()).containsExactly(Key.of("kept"));
    }
}
