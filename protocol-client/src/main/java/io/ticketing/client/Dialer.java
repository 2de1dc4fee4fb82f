package io.ticketing.client;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.ticketing.net.PeerProbes;
import io.ticketing.protocol.HostPort;
import java.time.Duration;

/** How a channel to an address is opened. */
@FunctionalInterface
interface Dialer {
    /** Starts connecting, and gives up after this time; the conversation is in the pipeline before the first byte. */
    ChannelFuture dial(EventLoop loop, HostPort address, Duration timeout, ChannelHandler conversation);

    /** Over TCP. */
    static Dialer tcp() {
        Bootstrap any = new Bootstrap()
                .channel(NioSocketChannel.class)
                .resolver(new BackgroundResolver())
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, true);
        PeerProbes.times().forEach(any::option);
        return (loop, address, timeout, conversation) -> any.clone(loop)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) timeout.toMillis())
                .handler(conversation)
                .connect(address.host(), address.port());
    }
}
