package io.ticketing.client;

import io.netty.channel.ChannelHandler;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import io.ticketing.protocol.HostPort;
import java.time.Duration;

/** Opens a channel to a server. Tests replace TCP with in-memory channels. */
@FunctionalInterface
interface Dialer {
    /** Starts to connect, with the same contract as {@link io.ticketing.net.TcpDialer#dial}. */
    Future<?> dial(EventLoop loop, HostPort address, int failures, Duration timeout, ChannelHandler conversation);
}
