package io.ticketing.server.relay;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.ticketing.net.TcpDialer;
import java.time.Duration;
import java.util.BitSet;
import java.util.concurrent.TimeUnit;

/**
 * Connects to an unreachable server until it is back, and leaves without sending a byte. Clients have no reason to try a
 * follower again, so it would otherwise count as unreachable for good. Use this class only on the relay's thread.
 */
final class RecoveryProbe {
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final TcpDialer dialer;
    private final EventLoop thread;
    private final BitSet watchedRoutes = new BitSet();

    RecoveryProbe(TcpDialer dialer, EventLoop thread) {
        this.dialer = dialer;
        this.thread = thread;
    }

    void watch(int route, RelayContext context) {
        if (!watchedRoutes.get(route) && !thread.isShuttingDown()) {
            watchedRoutes.set(route);
            var _ = thread.schedule(() -> probe(route, context), INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void probe(int route, RelayContext context) {
        RelayRoute target = context.nodes().route(route);
        var _ = dialer.dial(thread, target.server(), 0, INTERVAL, new Leave()).addListener(dialed -> {
            watchedRoutes.clear(route);
            if (dialed.isSuccess()) {
                context.listener().reachable(target.node(), context.nanoTime().getAsLong());
            } else {
                watch(route, context);
            }
        });
    }

    private static final class Leave extends ChannelInboundHandlerAdapter {
        @Override
        public void handlerAdded(ChannelHandlerContext handler) {
            var _ = handler.close();
        }
    }
}
