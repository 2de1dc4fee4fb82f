package io.ticketing.net;

import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;

/** Creates the library's event loops in a way that works on both Netty 4.1 and 4.2, because frameworks pin one or the other. */
public final class EventLoops {
    private EventLoops() {}

    /** Returns a group of one daemon thread with this name. The caller shuts the group down. */
    @SuppressWarnings("deprecation") // Netty 4.1 does not have the class that replaces this one in 4.2.
    public static EventLoopGroup single(String threadName) {
        return new io.netty.channel.nio.NioEventLoopGroup(1, new DefaultThreadFactory(threadName, true));
    }
}
