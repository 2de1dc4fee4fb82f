package io.ticketing.server.frontend;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.util.concurrent.Future;

/**
 * Counts the records of a TLS connection, from below: each is one write here, and its peer can read nothing of one that it did not get
 * whole. Used on the connection's event loop only.
 */
final class TlsRecords extends ChannelOutboundHandlerAdapter {
    private long begun;
    private long taken;

    /** So many have been begun. */
    long begun() {
        return begun;
    }

    /** Whether the socket took none whole but the first so many. */
    boolean tookNoneAfter(long first) {
        return taken <= first;
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        begun++;
        var _ = context.write(message, promise.unvoid().addListener(this::written));
    }

    private void written(Future<? super Void> write) {
        if (write.isSuccess()) {
            taken++;
        }
    }
}
