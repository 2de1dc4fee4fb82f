package io.ticketing.server.net;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandler;

/** Ends a TLS connection in the ways that clients recover from. Stands right above its TLS handler; used on its event loop. */
final class TlsClosing extends ChannelDuplexHandler {
    private final SslHandler tls;

    TlsClosing(SslHandler tls) {
        this.tls = tls;
    }

    /** TLS 1.3 leaves a connection half open after the peer's close_notify, and Python's asyncio waits 30 s for ours. */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof SslCloseCompletionEvent closed && closed.isSuccess()) {
            var _ = context.close();
        }
        context.fireUserEventTriggered(event);
    }

    /** An unfinished handshake is closed below TLS, which would send an alert: clients take that for a refusal that lasts. */
    @Override
    public void close(ChannelHandlerContext context, ChannelPromise promise) {
        ChannelHandlerContext from =
                tls.handshakeFuture().isDone() ? context : context.pipeline().context(tls);
        var _ = from.close(promise);
    }
}
