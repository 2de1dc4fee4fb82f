package io.ticketing.net;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.util.concurrent.Future;
import io.ticketing.problem.ProblemException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Resolves a host name again every second while the server owes an answer and sends nothing. A server that came back at
 * a new IP address leaves connections to the old one hanging without an error. If the name no longer has the
 * connection's IP address, this handler fails a pending connect, or else fires {@link HostMoved}. An idle connection
 * causes no lookups. Use this class only on the event loop.
 */
final class MovedHostWatch extends ChannelDuplexHandler {
    private static final long CHECK_SECONDS = 1;

    private final String host;
    private final Supplier<Future<List<InetAddress>>> lookup;
    private @Nullable InetAddress connectedTo;
    private @Nullable ChannelPromise connecting;
    private @Nullable Future<?> timer;
    private boolean isAnswerOwed;
    private boolean hasReadSinceTimer;

    MovedHostWatch(String host, Supplier<Future<List<InetAddress>>> lookup) {
        this.host = host;
        this.lookup = lookup;
    }

    @Override
    public void connect(
            ChannelHandlerContext context, SocketAddress remote, SocketAddress local, ChannelPromise promise) {
        connectedTo = ((InetSocketAddress) remote).getAddress();
        connecting = promise;
        expectAnswer(context);
        var unusedClose = context.channel().closeFuture().addListener(closed -> stopTimer());
        var unused = context.connect(remote, local, promise);
    }

    @Override
    public void flush(ChannelHandlerContext context) {
        expectAnswer(context);
        context.flush();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        isAnswerOwed = false;
        hasReadSinceTimer = true;
        context.fireChannelRead(message);
    }

    private void expectAnswer(ChannelHandlerContext context) {
        isAnswerOwed = true;
        if (timer == null) {
            planCheck(context);
        }
    }

    private void planCheck(ChannelHandlerContext context) {
        hasReadSinceTimer = false;
        timer = isAnswerOwed && context.channel().isOpen()
                ? context.executor().schedule(() -> check(context), CHECK_SECONDS, TimeUnit.SECONDS)
                : null;
    }

    private void check(ChannelHandlerContext context) {
        if (hasReadSinceTimer) {
            planCheck(context);
            return;
        }
        Future<List<InetAddress>> found = lookup.get();
        var unused = found.addListener(done -> {
            // A failed lookup proves nothing, because the DNS server may be down.
            if (done.isSuccess() && !hasReadSinceTimer && !found.getNow().contains(connectedTo)) {
                report(context);
            }
            planCheck(context);
        });
    }

    private void report(ChannelHandlerContext context) {
        HostMoved moved = new HostMoved(host);
        if (context.channel().isActive()) {
            context.fireUserEventTriggered(moved);
        } else if (connecting != null && connecting.tryFailure(new ProblemException(moved.problem()))) {
            var unused = context.close();
        }
    }

    private void stopTimer() {
        if (timer != null) {
            timer.cancel(false);
        }
    }
}
