package io.ticketing.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.WireVersion;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One connection whose handshake is done: what is the same on both wires. Touched on the client's loop only. */
abstract sealed class Session extends ChannelInboundHandlerAdapter permits Session03, Session04 {
    final Channel channel;
    final SessionEvents events;
    final FrameWriter writer;
    final NodeSwitch nodeSwitch;
    private final WireVersion wire;
    private final KeepAliveTimer keepAlive;
    private @Nullable SessionEnd end;

    Session(WireVersion wire, int keepAliveSeconds, Channel channel, ClientOptions options, SessionEvents events) {
        this.wire = wire;
        this.channel = channel;
        this.events = events;
        this.keepAlive = new KeepAliveTimer(this, keepAliveSeconds, options.replyGrace());
        this.writer = new FrameWriter(channel, keepAlive::wrote);
        this.nodeSwitch = new NodeSwitch(channel.eventLoop(), this::endWith);
    }

    /** Sends an acquire; {@code nowNanos} decides what is left of its wait. Or tells why this wire cannot carry it. */
    abstract Optional<Refusal> send(PendingAcquire acquire, long nowNanos);

    /** Sends a release, or tells why this wire cannot carry it. */
    abstract Optional<Refusal> send(PendingRelease release);

    /** Handles a message from the server. */
    abstract void receive(Object message);

    /** Sends something that changes nothing, if this wire needs it now to keep the connection from looking idle. */
    abstract void sendKeepAlive();

    /** Sends {@link KeepAliveTimer#PROBE}, which a server that is still there answers. */
    abstract void sendProbe();

    /** Whether a long silence of the server is a reason to probe it. */
    abstract boolean expectsSignsOfLife();

    /** Stops waiting for the reply; a grant that still comes is given back. */
    abstract void forget(Pending pending);

    /** Whether somebody waits for a reply on this connection. */
    abstract boolean awaitsReply();

    /** Takes out the requests that wait for a reply. */
    abstract List<Pending> drain();

    /** Whether it takes no further requests, since the leader is elsewhere. */
    boolean isLeaving() {
        return nodeSwitch.isLeaving();
    }

    /** Leaves for the node at this address: takes no more requests, and ends when it is owed no answer, or soon. */
    void leaveFor(String leader) {
        nodeSwitch.leaveSoon(new SessionEnd.Redirected(leader, true));
        leaveIfNothingIsOwed();
    }

    void leaveIfNothingIsOwed() {
        if (isLeaving() && !awaitsReply()) {
            nodeSwitch.nothingOwed();
        }
    }

    /**
     * Closes the connection; {@link SessionEvents#ended} follows. The first reason counts: closing fails what is still unwritten,
     * which looks like another one.
     */
    void endWith(SessionEnd reason) {
        if (end == null) {
            end = reason;
        }
        var unused = channel.close();
    }

    /**
     * Ends a connection on which nothing came for so long. It ends by a reset, so that a server that was only slow cannot deliver its
     * late grants and takes them back.
     */
    void leaveSilent(String server, long silentSeconds) {
        channel.config().setOption(ChannelOption.SO_LINGER, 0);
        endWith(new SessionEnd.Lost(Problem.of("silent.again", server, silentSeconds)));
    }

    /** A frame that decoded is the frame that its message encodes to, so the bytes need not be kept on the way. */
    static void showReply(Pending pending, Consumer<ByteBuf> encoder) {
        if (!pending.tap.equals(WireTap.NONE)) {
            ByteBuf frame = Unpooled.buffer();
            encoder.accept(frame);
            pending.tap.received(ByteBufUtil.getBytes(frame));
        }
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        keepAlive.runUntilClosed(channel);
        events.ready(this, wire);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        keepAlive.heard();
        receive(message);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        nodeSwitch.cancel();
        SessionEnd reason = end == null ? new SessionEnd.Lost(Problem.of("closed.server")) : end;
        events.ended(reason, drain());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        endWith(new SessionEnd.Lost(Problem.from(cause)));
    }
}
