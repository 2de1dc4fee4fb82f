package io.ticketing.server.frontend;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.util.concurrent.Future;

/**
 * Counts the outgoing records of a TLS connection. It sits between the TLS handler and the socket, where each record is
 * one write. The peer cannot decrypt any part of an incomplete record. Use it only on the connection's event loop.
 */
final class TlsRecords extends ChannelOutboundHandlerAdapter {
    private long begun;
    private long taken;

    /** Returns the number of records whose write has started. */
    long begun() {
        return begun;
    }

    /**
     * Returns whether no TLS record after the first {@code first} records has been completely written to the socket.
     */
    boolean sentNoneAfter(long first) {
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
