package io.ticketing.server.frontend;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelOutputShutdownEvent;
import io.netty.handler.codec.DecoderException;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.auth.Credential;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.Requester;
import io.ticketing.server.loop.ConnectionInfo;
import io.ticketing.server.net.ClientStage;
import io.ticketing.server.net.Ports;
import java.util.function.Consumer;

/**
 * A client connection that has completed its handshake. It turns requests into commands for the lock table. The replies
 * to all requests from one socket read are sent in at most two writes. It stops reading requests while the client does not read
 * its replies. Use it only on the lock table's thread.
 */
public final class ClientConnection extends ChannelInboundHandlerAdapter {

    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    private final FrontEndContext frontEnd;
    private final Channel channel;
    private final ReplyWriter replies;
    private final ConnectionInfo info;
    private final ServerWire.Requests requests;
    private final EarlyFlush earlyFlush = new EarlyFlush();
    private Runnable onRequest = () -> {};
    private boolean complained;
    private boolean ended;

    private ClientConnection(
            FrontEndContext frontEnd, ServerWire wire, Channel channel, ReplyWriter replies, ConnectionInfo info) {
        this.frontEnd = frontEnd;
        this.channel = channel;
        this.replies = replies;
        this.info = info;
        this.requests = wire.requests(this);
    }

    /**
     * Creates the handler for a connection that has completed its handshake, and registers the connection so that it
     * receives the lock table's replies.
     */
    public static ClientConnection open(
            FrontEndContext frontEnd, ServerWire wire, Channel channel, Credential credential) {
        ReplyWriter replies = new ReplyWriter(frontEnd.loop(), channel, wire);
        ConnectionInfo info = frontEnd.loop().connect(Ports.remoteOf(channel), wire.version(), credential, replies);
        replies.belongTo(info);
        return new ClientConnection(frontEnd, wire, channel, replies, info);
    }

    /** Returns the number that the server assigned to this connection, starting at 1. */
    public long number() {
        return info.number();
    }

    Credential credential() {
        return info.credential();
    }

    ClientStage stage() {
        return ClientStage.of(frontEnd.loop().state().holdsAny(info.number()), replies.waiting() > 0);
    }

    /** Sets what runs for each acquire and release. A keep-alive is neither. */
    void onRequest(Runnable listener) {
        onRequest = listener;
    }

    /**
     * Submits an acquire. The reply is written through {@link ServerWire#encode}, now or later.
     *
     * @param correlation a value that is returned with the reply
     * @param owner the owner id, as an unsigned number
     * @param waitNanos how long the request may wait; with 0 it is never queued
     * @param mayReclaim whether the acquire replaces a grant that an earlier leader made for the same owner and key
     */
    public void acquire(
            long correlation, KeySet keys, long owner, long waitNanos, int leaseSeconds, boolean mayReclaim) {
        // A write can fail in the middle of a read. Nothing would drop a waiter that is added after that.
        if (!frontEnd.loop().connections().isOpen(info.number())) {
            return;
        }
        onRequest.run();
        Requester requester = new Requester(info.number(), correlation);
        Command.Acquire command =
                new Command.Acquire(requester, keys, owner, waitNanos, leaseSeconds * NANOS_PER_SECOND, mayReclaim);
        boolean isOver = replies.waiting() >= frontEnd.limits().pipelinedPerConnection();
        replies.expectReply();
        if (isOver) {
            frontEnd.loop().refuse(command, Effect.Limit.PIPELINED_PER_CONNECTION);
        } else {
            frontEnd.loop().apply(command);
        }
    }

    /**
     * Submits a release.
     *
     * @param correlation a value that is returned with the reply
     * @param fencingToken the unsigned token of the grant
     */
    public void release(long correlation, KeySet keys, long fencingToken) {
        onRequest.run();
        frontEnd.loop().apply(new Command.Release(new Requester(info.number(), correlation), keys, fencingToken));
    }

    /** Sends an error reply to an invalid request and keeps the connection open. */
    public void decline(String reason, Consumer<ByteBuf> reply) {
        recordProtocolError(reason);
        replies.write(reply);
    }

    /**
     * Closes the connection after a fatal protocol error. Earlier requests are answered first, unless they are still
     * waiting to be committed to the Raft log, and {@code lastReply} is sent after those replies.
     */
    public void end(String reason, Consumer<ByteBuf> lastReply) {
        recordProtocolError(reason);
        close(lastReply);
    }

    /** Closes the connection after the replies so far. Its waiters are dropped and its grants stay. */
    void dismiss() {
        if (!ended) {
            close(_ -> {});
        }
    }

    private void close(Consumer<ByteBuf> lastReply) {
        ended = true;
        frontEnd.loop().flush();
        replies.flush();
        ByteBuf out = channel.alloc().buffer();
        lastReply.accept(out);
        replies.closeAfter(out);
    }

    private void recordProtocolError(String reason) {
        frontEnd.counters().protocolError();
        if (!complained) {
            complained = true;
            frontEnd.log()
                    .line(
                            "{}: invalid request on wire {} ({})",
                            info.remote(),
                            info.wire().label(),
                            reason);
        }
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        context.pipeline().addFirst(earlyFlush);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (ended) {
            return;
        }
        requests.accept(message);
        if (earlyFlush.isDueAfterRequest()) {
            replies.flush();
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        replies.flush();
        frontEnd.loop().flush();
        context.fireChannelReadComplete();
    }

    /** Stops reading while the client does not read, which bounds the replies that the server has to buffer. */
    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        channel.config().setAutoRead(channel.isWritable());
        context.fireChannelWritabilityChanged();
    }

    /** Reads to the end of the input after a failed write, because a client may send its releases and leave. */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelOutputShutdownEvent) {
            channel.config().setAutoRead(true);
        }
        context.fireUserEventTriggered(event);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        replies.closed();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (!(cause instanceof DecoderException)) {
            frontEnd.closeAfter(cause, channel);
        } else if (!ended) {
            end(String.valueOf(cause.getMessage()), _ -> {});
        }
    }
}
