package io.ticketing.app.drills.cluster.network;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Forwards data from one channel to another on the same event loop while the link direction is open. It reads more only
 * after the previous data was written, so a slow receiver slows down the sender, and a cut buffers only the data that
 * was already read.
 */
final class Pipe extends ChannelInboundHandlerAdapter {
    private final LinkDirection direction;
    private final Channel to;
    private final Queue<Object> held = new ArrayDeque<>();
    private final Runnable wake = this::wake;
    private @Nullable ChannelHandlerContext from;
    private boolean hasEnded;

    Pipe(LinkDirection direction, Channel to) {
        this.direction = direction;
        this.to = to;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        from = context;
        direction.onHeal(wake);
        to.closeFuture().addListener(_ -> drop());
    }

    private void wake() {
        to.eventLoop().execute(this::forwardIfOpen);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        held.add(bytes);
        forwardIfOpen();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        hasEnded = true;
        forwardIfOpen();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable reset) {
        var _ = context.close();
    }

    private void forwardIfOpen() {
        if (direction.isOpen() && from != null) {
            forward(from);
        }
    }

    private void forward(ChannelHandlerContext sender) {
        if (held.isEmpty()) {
            sender.read();
        }
        for (Object bytes = held.poll(); bytes != null; bytes = held.poll()) {
            to.writeAndFlush(bytes).addListener(_ -> sender.read());
        }
        if (hasEnded) {
            end();
        }
    }

    private void end() {
        direction.forget(wake);
        to.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }

    /** Releases the buffered data after the receiving channel has closed. */
    private void drop() {
        direction.forget(wake);
        held.forEach(ReferenceCountUtil::release);
        held.clear();
    }
}
