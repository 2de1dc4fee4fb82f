package io.ticketing.net;

import io.netty.channel.DefaultSelectStrategyFactory;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SelectStrategy;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.nio.channels.spi.SelectorProvider;

/** Creates the library's event loops in a way that works on both Netty 4.1 and 4.2, because frameworks pin one or the other. */
public final class EventLoops {
    private EventLoops() {}

    /** Returns a group of one daemon thread with this name. The caller shuts the group down. */
    public static EventLoopGroup single(String threadName) {
        return single(threadName, DefaultSelectStrategyFactory.INSTANCE.newSelectStrategy());
    }

    /** Returns a group like {@link #single(String)}, whose thread asks the strategy before it sleeps. */
    @SuppressWarnings("deprecation") // Netty 4.1 does not have the class that replaces this one in 4.2.
    public static EventLoopGroup single(String threadName, SelectStrategy strategy) {
        return new io.netty.channel.nio.NioEventLoopGroup(
                1, new DefaultThreadFactory(threadName, true), SelectorProvider.provider(), () -> strategy);
    }
}
