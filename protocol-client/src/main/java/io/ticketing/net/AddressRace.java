package io.ticketing.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Connects to whichever IP address of a host accepts first ("Happy Eyeballs"). The next address is tried as soon as the
 * previous one fails or has not answered for 250 ms at most, so an address that drops packets does not use up a
 * request's time. Use this class only on the event loop.
 */
final class AddressRace {
    private static final Duration HEAD_START = Duration.ofMillis(250);

    /**
     * How long to keep waiting for silent addresses after another address has refused. It is short, because the server
     * is probably restarting and the address that refused should be retried soon.
     */
    private static final Duration WAIT_AFTER_REFUSAL = Duration.ofSeconds(1);

    private final EventLoop loop;
    private final Connector connector;
    private final ChannelHandler conversation;
    private final Promise<Object> result;
    private final Queue<SocketAddress> untried = new ArrayDeque<>();
    private final Set<Channel> connecting = new HashSet<>();
    private Duration headStart = HEAD_START;
    private @Nullable Throwable failure;
    private @Nullable Future<?> timer;

    /** Opens a channel to one address. */
    @FunctionalInterface
    interface Connector {
        ChannelFuture connect(SocketAddress address, ChannelHandler handler);
    }

    /**
     * Creates the object without connecting yet.
     *
     * @param result succeeds with the first channel that connects; cancelling it stops all attempts
     */
    AddressRace(EventLoop loop, Connector connector, ChannelHandler conversation, Promise<Object> result) {
        this.loop = loop;
        this.connector = connector;
        this.conversation = conversation;
        this.result = result;
    }

    /**
     * Starts to connect to the addresses. The attempts are staggered so that all of them start within the given time.
     * There must be at least one address.
     */
    void start(List<? extends SocketAddress> addresses, Duration within) {
        untried.addAll(addresses);
        Duration share = within.dividedBy(addresses.size());
        headStart = share.compareTo(HEAD_START) < 0 ? share : HEAD_START;
        var unused = result.addListener(done -> closeTheOthers());
        tryNext();
    }

    private void tryNext() {
        if (result.isDone()) {
            return;
        }
        ChannelFuture attempt = connector.connect(untried.remove(), new Finish());
        connecting.add(attempt.channel());
        planNextStep();
        // If no socket can be opened at all, Netty calls the listener on another thread.
        var unused = attempt.addListener(done -> {
            if (!done.isSuccess() && !result.isDone()) {
                loop.execute(() -> failed(attempt.channel(), done.cause()));
            }
        });
    }

    private void failed(Channel channel, Throwable cause) {
        if (result.isDone()) {
            return;
        }
        connecting.remove(channel);
        failure = ConnectFailure.moreInformative(failure, cause);
        if (!untried.isEmpty()) {
            tryNext();
        } else if (connecting.isEmpty()) {
            result.tryFailure(failure);
        } else {
            planNextStep();
        }
    }

    private void planNextStep() {
        cancelTimer();
        Throwable known = failure;
        if (!untried.isEmpty()) {
            timer = loop.schedule(this::tryNext, headStart.toNanos(), TimeUnit.NANOSECONDS);
        } else if (known != null && ConnectFailure.isRefusal(known, 0)) {
            timer = loop.schedule(() -> result.tryFailure(known), WAIT_AFTER_REFUSAL.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    private void closeTheOthers() {
        cancelTimer();
        for (Channel channel : List.copyOf(connecting)) {
            if (channel.isRegistered()) {
                var unused = channel.close();
            }
        }
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel(false);
        }
    }

    /** Adds the caller's protocol handler to the first channel that connects, and closes any later channel. */
    private final class Finish extends ChannelInboundHandlerAdapter {
        @Override
        public void channelActive(ChannelHandlerContext context) {
            connecting.remove(context.channel());
            if (result.trySuccess(context.channel())) {
                context.pipeline().addLast(conversation);
                context.fireChannelActive();
                context.pipeline().remove(this);
            } else {
                var unused = context.close();
            }
        }
    }
}
