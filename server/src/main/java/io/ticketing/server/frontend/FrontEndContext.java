package io.ticketing.server.frontend;

import io.netty.channel.Channel;
import io.netty.channel.group.ChannelGroup;
import io.ticketing.protocol.ClientToken;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.loop.FrontEndFigures;
import io.ticketing.server.loop.LockService;
import io.ticketing.server.net.Ports;
import io.ticketing.server.net.RateLimitedLog;
import java.io.IOException;
import java.security.SecureRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What all client ports of a server share. Used on the lock loop's thread.
 *
 * @param random the nonces
 * @param channels every admitted connection is in here while it is open
 * @param log what unknown peers do
 */
public record FrontEndContext(
        LockService loop,
        LockLimits limits,
        ClientToken token,
        SecureRandom random,
        FrontEndFigures figures,
        ChannelGroup channels,
        RateLimitedLog log) {
    private static final Logger LOG = LoggerFactory.getLogger(FrontEndContext.class);

    /** A reset and the like are an everyday end, which the figures tell; anything else is a bug and is logged as one. */
    void closeAfter(Throwable cause, Channel channel) {
        if (cause instanceof OutOfMemoryError exhausted) {
            loop.ranOutOfMemory(exhausted);
        } else if (!(cause instanceof IOException)) {
            LOG.error("{}: connection closed after an unexpected failure", Ports.remoteOf(channel), cause);
        }
        var _ = channel.close();
    }
}
