package io.ticketing.server.net;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandler;

/**
 * Closes TLS connections in ways that clients can recover from. It directly follows the TLS handler in the pipeline.
 */
final class TlsCloseHandler extends ChannelDuplexHandler {
    private final SslHandler tls;

    TlsCloseHandler(SslHandler tls) {
        this.tls = tls;
    }

    /**
     * Closes the connection after the peer's close_notify. TLS 1.3 would leave it half open, and Python's asyncio waits
     * 30 s for the server's close_notify.
     */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof SslCloseCompletionEvent closed && closed.isSuccess()) {
            var _ = context.close();
        }
        context.fireUserEventTriggered(event);
    }

    /**
     * Bypasses the TLS handler if the handshake is unfinished. The handler would send an alert, which clients treat as
     * a permanent refusal.
     */
    @Override
    public void close(ChannelHandlerContext context, ChannelPromise promise) {
        ChannelHandlerContext from =
                tls.handshakeFuture().isDone() ? context : context.pipeline().context(tls);
        var _ = from.close(promise);
    }
}
