package io.ticketing.client;

import io.netty.channel.ChannelHandler;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import io.ticketing.protocol.HostPort;
import java.time.Duration;

/** Opens a channel to a server. Tests put channels in memory in the place of TCP. */
@FunctionalInterface
interface Dialer {
    /** Starts connecting, with the contract of {@link io.ticketing.net.TcpDialer#dial}. */
    Future<?> dial(EventLoop loop, HostPort address, int failures, Duration timeout, ChannelHandler conversation);
}
