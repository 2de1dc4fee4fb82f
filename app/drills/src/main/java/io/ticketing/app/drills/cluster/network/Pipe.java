package io.ticketing.app.drills.cluster.network;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Forwards data from one channel to another on the same event loop while the link direction is open. It reads more only
 * after the previous data was written, so a slow receiver slows down the sender, and a cut buffers only the data that
 * was already read. It does read on while data waits for the direction's delay, so that the delay limits no throughput.
 */
final class Pipe extends ChannelInboundHandlerAdapter {
    /** Reading stops while the delayed data takes this much memory. It is about the largest TCP window of Linux. */
    static final int WINDOW_BYTES = 4 << 20;

    private final LinkDirection direction;
    private final Channel to;
    private final Queue<Chunk> held = new ArrayDeque<>();
    private final Runnable wake = this::wake;
    private @Nullable ChannelHandlerContext from;
    private @Nullable Future<?> timer;
    private long heldBytes;
    private int unfinishedWrites;

    /** Data that was read at an instant. The end of the connection is a last chunk, so that it is delayed too. */
    private record Chunk(ByteBuf bytes, long readNanos, boolean isLast) {}

    Pipe(LinkDirection direction, Channel to) {
        this.direction = direction;
        this.to = to;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        from = context;
        direction.onChange(wake);
        to.closeFuture().addListener(_ -> drop());
    }

    private void wake() {
        to.eventLoop().execute(this::forwardAfresh);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        hold(new Chunk((ByteBuf) bytes, nowNanos(), false));
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        hold(new Chunk(Unpooled.EMPTY_BUFFER, nowNanos(), true));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable reset) {
        var _ = context.close();
    }

    private void hold(Chunk chunk) {
        held.add(chunk);
        heldBytes += chunk.bytes.capacity();
        if (!to.isOpen()) {
            drop();
        }
        forwardIfOpen();
    }

    private void forwardAfresh() {
        cancelTimer();
        forwardIfOpen();
    }

    private void forwardIfOpen() {
        if (!direction.isOpen()) {
            return;
        }
        while (!held.isEmpty() && nanosUntilDue(held.element()) <= 0) {
            write(held.remove());
        }
        if (!held.isEmpty() && timer == null) {
            timer = to.eventLoop().schedule(this::forwardAfresh, nanosUntilDue(held.element()), TimeUnit.NANOSECONDS);
        }
        readIfThereIsRoom();
    }

    private long nanosUntilDue(Chunk chunk) {
        return chunk.readNanos + direction.delay().toNanos() - nowNanos();
    }

    private long nowNanos() {
        return to.eventLoop().ticker().nanoTime();
    }

    private void write(Chunk chunk) {
        heldBytes -= chunk.bytes.capacity();
        if (chunk.isLast) {
            direction.forget(wake);
            to.writeAndFlush(chunk.bytes).addListener(ChannelFutureListener.CLOSE);
            return;
        }
        unfinishedWrites++;
        to.writeAndFlush(chunk.bytes).addListener(_ -> {
            unfinishedWrites--;
            readIfThereIsRoom();
        });
    }

    private void readIfThereIsRoom() {
        if (from != null && unfinishedWrites == 0 && heldBytes < WINDOW_BYTES) {
            from.read();
        }
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel(false);
            timer = null;
        }
    }

    /** Releases the buffered data after the receiving channel has closed. */
    private void drop() {
        direction.forget(wake);
        cancelTimer();
        held.forEach(chunk -> chunk.bytes.release());
        held.clear();
        heldBytes = 0;
    }
}
