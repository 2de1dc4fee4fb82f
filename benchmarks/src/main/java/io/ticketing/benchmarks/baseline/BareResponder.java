package io.ticketing.benchmarks.baseline;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.ticketing.server.frontend.EarlyFlush;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A baseline server that shows how fast the network alone is. It answers every acquire and release at once, without a
 * lock table. In queueing mode it also makes an acquire of a held key wait. It prints its port when it is ready.
 */
public final class BareResponder {
    private BareResponder() {}

    /**
     * Starts the server. The arguments are the wire protocol version ({@code 0.3} or {@code 0.4}) and, optionally,
     * {@code queueing}. A log file and the port of a {@link BareFollower} after that make it a {@link BareLeader}.
     */
    public static void main(String[] arguments) throws InterruptedException, IOException {
        boolean queueing = arguments.length > 1 && arguments[1].equals("queueing");
        BareWire wire = arguments[0].equals("0.4") ? new BareWire04() : new BareWire03();
        SharedState shared = new SharedState(
                arguments.length > 2 ? new BareLeader(Path.of(arguments[2]), Integer.parseInt(arguments[3])) : null);
        Channel listening = new ServerBootstrap()
                .group(new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory()))
                .channel(NioServerSocketChannel.class)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline()
                                .addLast(wire.handshakeDecoder(), new HandshakeHandler(wire, queueing, shared));
                    }
                })
                .bind("127.0.0.1", 0)
                .sync()
                .channel();
        System.out.println("port " + ((InetSocketAddress) listening.localAddress()).getPort());
        listening.closeFuture().sync();
    }

    /** Sends the hello and accepts any answer to it, without checking a token. */
    private static final class HandshakeHandler extends ChannelInboundHandlerAdapter {
        private final BareWire wire;
        private final boolean queueing;
        private final SharedState shared;

        HandshakeHandler(BareWire wire, boolean queueing, SharedState shared) {
            this.wire = wire;
            this.queueing = queueing;
            this.shared = shared;
        }

        @Override
        public void channelActive(ChannelHandlerContext context) {
            ByteBuf hello = context.alloc().buffer();
            wire.writeHello(hello);
            var _ = context.writeAndFlush(hello);
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object answer) {
            ByteBuf acceptance = context.alloc().buffer();
            wire.writeAcceptance(acceptance);
            var _ = context.writeAndFlush(acceptance);
            ChannelHandler handshakeDecoder = context.pipeline().first();
            context.pipeline().addLast(wire.requestDecoder());
            if (shared.leader == null) {
                context.pipeline().addLast(new FlushingHandler(shared));
            }
            context.pipeline().addLast(answers(context.channel()));
            context.pipeline().remove(this).remove(handshakeDecoder);
        }

        private GrantingHandler answers(Channel channel) {
            if (shared.leader != null) {
                return new ReplicatingHandler(wire, shared, channel, shared.leader);
            }
            return queueing ? new QueueingHandler(wire, shared, channel) : new GrantingHandler(wire, shared, channel);
        }
    }

    /** Sends the first replies of a long read early, as the real server does. */
    private static final class FlushingHandler extends ChannelInboundHandlerAdapter {
        private final SharedState shared;
        private final EarlyFlush earlyFlush = new EarlyFlush();

        FlushingHandler(SharedState shared) {
            this.shared = shared;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            context.pipeline().addFirst(earlyFlush);
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object request) {
            context.fireChannelRead(request);
            if (earlyFlush.isDueAfterRequest()) {
                shared.flush();
            }
        }
    }

    /** The state that all connections share. One thread serves them all, so it needs no locking. */
    private static final class SharedState {
        final BareQueues<QueueingHandler> queues = new BareQueues<>();
        private final Set<GrantingHandler> unflushed = new LinkedHashSet<>();
        private final @Nullable BareLeader leader;
        private long token;

        SharedState(@Nullable BareLeader leader) {
            this.leader = leader;
        }

        void flush() {
            unflushed.forEach(GrantingHandler::flush);
            unflushed.clear();
        }
    }

    /** Grants every request. It collects the replies to one read in one buffer, and flushes them together. */
    private static class GrantingHandler extends ChannelInboundHandlerAdapter {
        private static final int INITIAL_BUFFER_BYTES = 512;

        final BareWire wire;
        final SharedState shared;
        private final Channel channel;
        private @Nullable ByteBuf answers;

        GrantingHandler(BareWire wire, SharedState shared, Channel channel) {
            this.wire = wire;
            this.shared = shared;
            this.channel = channel;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object request) {
            answer(request);
        }

        void answer(Object request) {
            if (answers == null) {
                answers = channel.alloc().directBuffer(INITIAL_BUFFER_BYTES);
                shared.unflushed.add(this);
            }
            wire.answer(request, ++shared.token, answers);
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            shared.flush();
        }

        private void flush() {
            var _ = channel.writeAndFlush(answers, channel.voidPromise());
            answers = null;
        }
    }

    /** Grants an acquire only when the key's previous holder has released it. */
    private static class QueueingHandler extends GrantingHandler {
        QueueingHandler(BareWire wire, SharedState shared, Channel channel) {
            super(wire, shared, channel);
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object request) {
            if (!wire.isAcquire(request)) {
                answer(request);
                BareQueues.Waiter<QueueingHandler> next = shared.queues.release(wire.keyOf(request));
                if (next != null) {
                    next.connection().answer(next.acquire());
                }
            } else if (shared.queues.tryAcquire(wire.keyOf(request), new BareQueues.Waiter<>(this, request))) {
                answer(request);
            }
        }
    }

    /** Holds the replies back until they are stored. */
    private static final class ReplicatingHandler extends QueueingHandler {
        private final BareLeader leader;

        ReplicatingHandler(BareWire wire, SharedState shared, Channel channel, BareLeader leader) {
            super(wire, shared, channel);
            this.leader = leader;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object request) {
            leader.onRequest();
            super.channelRead(context, request);
        }

        @Override
        void answer(Object request) {
            leader.onReply();
            super.answer(request);
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            leader.commitSoon(context.channel().eventLoop(), shared::flush);
        }
    }
}
