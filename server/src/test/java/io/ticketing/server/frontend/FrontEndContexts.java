package io.ticketing.server.frontend;

import io.netty.channel.group.ChannelGroup;
import io.ticketing.server.auth.AcceptedTokens;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.loop.FrontEndCounters;
import io.ticketing.server.net.RateLimitedLog;
import io.ticketing.server.single.InMemoryLockLoop;
import java.security.SecureRandom;
import org.slf4j.LoggerFactory;

/** Creates the surroundings of a client connection that needs no token. */
final class FrontEndContexts {
    private FrontEndContexts() {}

    static FrontEndContext of(InMemoryLockLoop loop, ChannelGroup channels) {
        return new FrontEndContext(
                loop,
                LockLimits.DEFAULT,
                () -> AcceptedTokens.OPEN,
                new ConnectionsByToken(loop),
                new SecureRandom(),
                new FrontEndCounters(),
                channels,
                new RateLimitedLog(LoggerFactory.getLogger(FrontEndContexts.class), loop::nowNanos));
    }
}
