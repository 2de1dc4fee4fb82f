package io.ticketing.server.net;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.ticketing.net.EventLoops;
import io.ticketing.net.PeerProbes;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A group of listening ports and their connections, served by one thread on the JDK's NIO transport (see
 * {@code docs/adr/0006-no-native-transport.md}). Open and close it from one thread that is not an event loop.
 */
public final class Ports implements AutoCloseable {
    /** Limits the wait for the last replies, so that a peer that does not read cannot hold up a stop. */
    private static final long LAST_WRITES_SECONDS = 2;

    private static final int BACKLOG = 1_024;
    private static final WriteBufferWaterMark WATER_MARK = new WriteBufferWaterMark(64 * 1_024, 256 * 1_024);

    private final EventLoopGroup threads;
    private final ChannelGroup accepting = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);

    private boolean isHolding;

    public Ports(String threadName) {
        threads = EventLoops.single(threadName);
    }

    /** Returns the event loop that serves all connections. */
    public EventLoop thread() {
        return threads.next();
    }

    /** Returns the group to which callers add each connection that they accept. */
    public ChannelGroup connections() {
        return connections;
    }

    /**
     * Opens a port and returns the bound address, in which port 0 is replaced by the actual port.
     *
     * @param what the name of the port for an error message, such as "the 0.3 listener"
     * @param option the option that sets another address, such as "--listen 0.3=HOST:PORT"
     * @throws IOException with a message for the user
     */
    public HostPort open(HostPort address, String what, String option, Consumer<Channel> prepare) throws IOException {
        ChannelFuture bound = bootstrap()
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        prepare.accept(channel);
                    }
                })
                .bind(new InetSocketAddress(address.host(), address.port()))
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw BindProblem.of(what, address, option, bound.cause());
        }
        accepting.add(bound.channel());
        return address.withPort(((InetSocketAddress) bound.channel().localAddress()).getPort());
    }

    private ServerBootstrap bootstrap() {
        ServerBootstrap bootstrap = new ServerBootstrap()
                .group(threads)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .option(ChannelOption.AUTO_READ, !isHolding)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, WATER_MARK);
        PeerProbes.times().forEach(bootstrap::childOption);
        return bootstrap;
    }

    /** Makes the ports that open from now on leave their connections in the system's queue until {@link #admit}. */
    public void hold() {
        isHolding = true;
    }

    /** Accepts connections, after the tasks that the {@link #thread} already has. */
    public void admit() {
        isHolding = false;
        accepting.forEach(port -> port.config().setAutoRead(true));
    }

    /** Closes the listening ports and leaves existing connections open. */
    public void stopAccepting() {
        accepting.close().awaitUninterruptibly();
    }

    /** Flushes and closes every connection, waiting two seconds at most. */
    public void drain() {
        for (Channel connection : connections) {
            connection.eventLoop().execute(() -> LingeringClose.after(connection, Unpooled.EMPTY_BUFFER));
        }
        awaitConnectionsClosed();
    }

    /** Waits until every connection has closed, for two seconds at most. */
    public void awaitConnectionsClosed() {
        connections.newCloseFuture().awaitUninterruptibly(LAST_WRITES_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        stopAccepting();
        connections.close().awaitUninterruptibly();
        threads.shutdownGracefully(0, LAST_WRITES_SECONDS, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    /** Returns the peer's numeric address, without a DNS lookup. */
    public static HostPort remoteOf(Channel channel) {
        SocketAddress remote = channel.remoteAddress();
        return remote instanceof InetSocketAddress socket && socket.getAddress() != null
                ? new HostPort(socket.getAddress().getHostAddress(), socket.getPort())
                : new HostPort("unknown", 0);
    }
}
