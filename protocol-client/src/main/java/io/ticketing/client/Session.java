package io.ticketing.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.ticketing.net.HostMoved;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.WireVersion;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A connection whose handshake has finished. This class has the logic that both versions of the wire protocol share.
 * Use it only on the client's event loop.
 */
abstract sealed class Session extends ChannelInboundHandlerAdapter permits Session03, Session04 {
    final Channel channel;
    final SessionEvents events;
    final FrameWriter writer;
    final NodeSwitch nodeSwitch;
    private final WireVersion wire;
    private final KeepAliveTimer keepAlive;
    private boolean hasServed;
    private boolean isWithdrawing;
    private @Nullable SessionEnd end;

    Session(WireVersion wire, int keepAliveSeconds, Channel channel, ClientOptions options, SessionEvents events) {
        this.wire = wire;
        this.channel = channel;
        this.events = events;
        this.keepAlive = new KeepAliveTimer(this, keepAliveSeconds, options.replyGrace());
        this.writer = new FrameWriter(channel, keepAlive::recordWrite);
        this.nodeSwitch = new NodeSwitch(channel.eventLoop(), this::endWith);
    }

    /**
     * Sends an acquire with the wait that remains at {@code nowNanos}, or returns a refusal if this protocol version
     * does not allow the request.
     */
    abstract Optional<Refusal> send(PendingAcquire acquire, long nowNanos);

    /** Sends a release, or returns a refusal if this protocol version does not allow the request. */
    abstract Optional<Refusal> send(PendingRelease release);

    /** Runs {@code next} once it is certain that the server has accepted the client token, or else ends the session. */
    abstract void whenAccepted(Duration timeout, Runnable next);

    /** Handles a message from the server. */
    abstract void receive(Object message);

    /**
     * Sends a frame that has no effect, if this protocol version needs one now to keep the connection from looking
     * idle.
     */
    abstract void sendKeepAlive();

    /** Sends {@link KeepAliveTimer#PROBE}, a release that changes nothing and that any live server answers. */
    abstract void sendProbe();

    /** Returns whether the client should test that the server is alive after a long silence. */
    abstract boolean shouldProbeWhenSilent();

    /** Stops waiting for the request's reply. A grant that arrives later is released. */
    abstract void forget(PendingRequest pending);

    /** Returns whether any request is waiting for a reply on this connection. */
    abstract boolean awaitsReply();

    /** Returns the requests that are waiting for a reply. */
    abstract List<PendingRequest> unanswered();

    /** Returns whether an acquire is unanswered, even one whose caller no longer waits. */
    abstract boolean mayGetGrant();

    /** Returns the name of the node at the other end, if the handshake has revealed it. */
    abstract Optional<NodeName> node();

    /** Records that the node has answered a request itself, without a redirect or a temporary refusal. */
    void recordServed() {
        if (!hasServed) {
            hasServed = true;
            events.firstServed();
        }
    }

    boolean hasServed() {
        return hasServed;
    }

    /** Returns whether the session accepts no more requests, because the client is switching nodes or closing. */
    boolean isLeaving() {
        return isWithdrawing || nodeSwitch.isLeaving();
    }

    /** Starts a {@link Withdrawal}. From now on, no grant reaches its caller. */
    void withdraw() {
        isWithdrawing = true;
        Withdrawal.start(this);
    }

    /** Passes a grant to its caller, or has it released if the caller has given up or has closed the client. */
    void deliver(PendingAcquire acquire, long fencingToken) {
        if (isWithdrawing || acquire.future.isDone()) {
            events.unwantedGrant(
                    new ReleaseRequest(acquire.keys(), fencingToken),
                    Duration.ofSeconds(acquire.request.leaseSeconds()));
            acquire.completeUnknown(Problem.of("closed.client"));
        } else {
            acquire.grant(fencingToken);
        }
    }

    /**
     * Starts to switch to this leader. The session accepts no more requests, and ends when all answers
     * have arrived or after a short delay.
     */
    void leaveFor(NodeName leader) {
        nodeSwitch.leaveSoon(new SessionEnd.Redirected(leader, true));
        leaveIfAllAnswered();
    }

    void leaveIfAllAnswered() {
        if (nodeSwitch.isLeaving() && !awaitsReply()) {
            nodeSwitch.onAllAnswered();
        }
    }

    /**
     * Closes the connection, after which {@link SessionEvents#ended} is called with the reason. Only the first reason
     * is kept, because closing makes pending writes fail, and those failures are not the cause.
     */
    void endWith(SessionEnd reason) {
        if (end == null) {
            end = reason;
        }
        writer.close();
    }

    /**
     * Closes a connection that has been silent for too long. It sends a TCP reset, so that a server that was only slow
     * fails to deliver its late grants and releases them.
     */
    void closeSilentConnection(String server, long silentSeconds) {
        reset(Problem.of("silent.again", server, silentSeconds));
    }

    /** Closes the connection with a TCP reset. */
    void reset(Problem why) {
        resetWith(new SessionEnd.Lost(why));
    }

    void resetWith(SessionEnd reason) {
        channel.config().setOption(ChannelOption.SO_LINGER, 0);
        endWith(reason);
    }

    /**
     * Passes a reply's bytes to the request's {@link WireTap}, the caller's listener for raw frames. Encoding the reply
     * again gives the same bytes that were received, so the decoder does not have to keep them.
     */
    static void tapReply(PendingRequest pending, Consumer<ByteBuf> encoder) {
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
        keepAlive.recordRead();
        receive(message);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof HostMoved moved) {
            keepAlive.closeUnlessAlive(moved.problem());
        }
        context.fireUserEventTriggered(event);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        nodeSwitch.cancel();
        events.ended(end == null ? endByServer() : end, unanswered());
    }

    private SessionEnd endByServer() {
        return isWithdrawing ? new SessionEnd.Withdrawn() : new SessionEnd.Lost(Problem.of("closed.server"));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        endWith(new SessionEnd.Lost(Problem.from(cause)));
    }
}
