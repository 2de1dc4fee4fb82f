package io.ticketing.app.drills.cluster.network;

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
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.ProblemException;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;

/**
 * A set of TCP proxies whose links can be cut or delayed. The connections stay open during a cut, so each end only sees a slow
 * peer. This class is thread-safe.
 */
public final class ProxyNetwork implements AutoCloseable {
    private final EventLoopGroup threads =
            new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("network", true), NioIoHandler.newFactory());
    private final ChannelGroup channels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);

    /** Creates a network that has no proxies yet. */
    public ProxyNetwork() {}

    /**
     * Opens a proxy that forwards to the link's target.
     *
     * @param listen the address to bind; port 0 picks a free port
     * @return the bound address
     * @throws IOException with a message for the user, if the address is in use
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

    /** Closes all connections and waits until they are closed. */
    @Override
    public void close() {
        channels.close().awaitUninterruptibly();
        threads.shutdownGracefully(0, 5, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
