package io.ticketing.app.network;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.ticketing.app.words.AppProblem;
import io.ticketing.problem.ProblemException;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;

/**
 * Ports that pass everything on over links that can be cut. Connections are TCP of this machine, which knows nothing of a cut: both
 * ends believe that the other is slow. Thread-safe.
 */
public final class ProxyNetwork implements AutoCloseable {
    private final EventLoopGroup threads =
            new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("network", true), NioIoHandler.newFactory());
    private final ChannelGroup channels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);

    /** Without a port yet. */
    public ProxyNetwork() {}

    /**
     * Opens a port that stands for a link's target.
     *
     * @param listen port 0 for any that is free
     * @return where it is
     * @throws IOException with a sentence for people, if the address is taken
     */
    public HostPort forward(HostPort listen, ProxiedLink link) throws IOException {
        ChannelFuture bound = new ServerBootstrap()
                .group(threads)
                .channel(NioServerSocketChannel.class)
                .childOption(ChannelOption.AUTO_READ, false)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        channels.add(channel);
                        channel.eventLoop().execute(() -> new UpstreamConnector(channel, link, channels::add).begin());
                    }
                })
                .bind(listen.host(), listen.port())
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new ProblemException(
                    AppProblem.of("cluster.link", listen, bound.cause().getMessage()));
        }
        channels.add(bound.channel());
        return listen.withPort(((InetSocketAddress) bound.channel().localAddress()).getPort());
    }

    /** Ends all connections, and waits for that. */
    @Override
    public void close() {
        channels.close().awaitUninterruptibly();
        threads.shutdownGracefully(0, 5, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
