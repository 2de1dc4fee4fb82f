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
 * Closes a connection so that the peer can still read why. A plain close with unread input resets the connection, and
 * the peer's system then throws away what it had received; so the output is ended first, and the input thrown away for a
 * moment.
 */
public final class LingeringClose {
    private static final long MOMENT_MILLIS = 1_000;

    private LingeringClose() {}

    /** Writes the last reply, ends the output, and closes when the peer does, or after a second. On the event loop. */
    public static void after(Channel channel, ByteBuf lastReply) {
        channel.pipeline().addFirst(new Discard());
        channel.config().setAutoRead(true);
        channel.writeAndFlush(lastReply).addListener(_ -> endOutput(channel));
        Runnable hangUp = () -> {
            var _ = channel.close();
        };
        var close = channel.eventLoop().schedule(hangUp, MOMENT_MILLIS, TimeUnit.MILLISECONDS);
        channel.closeFuture().addListener(_ -> close.cancel(false));
    }

    /** TLS has an end of its own, without which a peer must take what came before for cut off. */
    private static void endOutput(Channel channel) {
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

    /** Nothing that comes now is looked at. */
    private static final class Discard extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ReferenceCountUtil.release(message);
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext context) {
            // reading goes on whether or not the last reply has gone
        }
    }
}
