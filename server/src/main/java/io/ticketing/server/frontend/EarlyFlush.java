package io.ticketing.server.frontend;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/**
 * Decides when the first replies of a long read are sent, so that the client works on them while the server works on
 * the rest. Otherwise the two take turns, and each is idle half of the time.
 *
 * <p>A write to a client that has just left resets the connection, and some systems then discard the releases that are
 * still unread. So replies are sent early only once in a read, and only when the socket is known to be empty. To know
 * that, this handler must be the first in its pipeline. Use it only on the channel's thread.
 */
public final class EarlyFlush extends ChannelInboundHandlerAdapter {
    static final int AFTER_REQUESTS = 20;

    private int requests;
    /** This starts as true because the handler is added in the middle of the read that ends the handshake. */
    private boolean mayHaveUnreadBytes = true;

    /** Counts a request, and returns whether the replies so far should be sent now. */
    public boolean isDueAfterRequest() {
        return !mayHaveUnreadBytes && ++requests == AFTER_REQUESTS;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        mayHaveUnreadBytes = message instanceof ByteBuf received && !received.isWritable();
        context.fireChannelRead(message);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        requests = 0;
        context.fireChannelReadComplete();
    }
}
