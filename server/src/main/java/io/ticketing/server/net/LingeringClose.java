package io.ticketing.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.util.concurrent.TimeUnit;

/**
 * Closes a connection so that the peer can still read the last reply. Closing a socket with unread input resets the
 * connection, and the peer's system then discards data that it has already received. So this shuts down the output
 * first, and discards input for a moment.
 */
public final class LingeringClose {
    private static final long LINGER_MILLIS = 1_000;

    private LingeringClose() {}

    /**
     * Writes the last reply, shuts down the output, and closes when the peer does or after one second. Call it on the
     * event loop.
     */
    public static void after(Channel channel, ByteBuf lastReply) {
        channel.pipeline().addFirst(new Discard());
        channel.config().setAutoRead(true);
        channel.writeAndFlush(lastReply).addListener(_ -> endOutput(channel));
        Runnable hangUp = () -> {
            var _ = channel.close();
        };
        var close = channel.eventLoop().schedule(hangUp, LINGER_MILLIS, TimeUnit.MILLISECONDS);
        channel.closeFuture().addListener(_ -> close.cancel(false));
    }

    /**
     * Shuts down the output. With TLS it sends close_notify first, or the peer would have to treat the data as
     * truncated.
     */
    public static void endOutput(Channel channel) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls == null) {
            endBelow(channel);
        } else {
            tls.closeOutbound().addListener(_ -> endBelow(channel));
        }
    }

    private static void endBelow(Channel channel) {
        if (channel instanceof DuplexChannel duplex) {
            var _ = duplex.shutdownOutput();
        } else {
            var _ = channel.close();
        }
    }

    /** Discards all further input. */
    private static final class Discard extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ReferenceCountUtil.release(message);
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext context) {
            // Swallow the event, so that reading continues whether or not the last reply has been sent.
        }
    }
}
