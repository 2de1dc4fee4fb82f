package io.ticketing.server.frontend;

import io.netty.channel.Channel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.socket.DuplexChannel;
import io.ticketing.observer.proto.ConnectionRefusal;
import io.ticketing.server.auth.AcceptedTokens;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.loop.AbstractLockLoop;
import io.ticketing.server.loop.FrontEndCounters;
import io.ticketing.server.net.FileHandles;
import io.ticketing.server.net.Ports;
import io.ticketing.server.net.RateLimitedLog;
import io.ticketing.server.net.Seats;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state that all client ports of a server share. Use it only on the lock table's thread.
 *
 * @param tokens supplies the client tokens that are in force, without blocking
 * @param authenticated the open connections that have completed their handshake
 * @param random the source of handshake nonces
 * @param channels all accepted connections that are still open
 * @param log the log for events that unauthenticated peers can cause
 * @param seats enforces the connection limit
 */
public record FrontEndContext(
        AbstractLockLoop loop,
        LockLimits limits,
        Supplier<AcceptedTokens> tokens,
        ConnectionsByToken authenticated,
        SecureRandom random,
        FrontEndCounters counters,
        ChannelGroup channels,
        RateLimitedLog log,
        Seats seats) {
    private static final Logger LOG = LoggerFactory.getLogger(FrontEndContext.class);

    /** Creates a context with as many spare seats as the file descriptors of this process allow. */
    public FrontEndContext(
            AbstractLockLoop loop,
            LockLimits limits,
            Supplier<AcceptedTokens> tokens,
            ConnectionsByToken authenticated,
            SecureRandom random,
            FrontEndCounters counters,
            ChannelGroup channels,
            RateLimitedLog log) {
        this(
                loop,
                limits,
                tokens,
                authenticated,
                random,
                counters,
                channels,
                log,
                new Seats(limits.connections(), FileHandles.ofThisProcess().spareSeats()));
    }

    /**
     * Closes a connection after an exception. I/O errors such as resets are routine and are not logged. Running out of
     * memory or failing to load a class stops the server, and any other exception is logged as a bug.
     */
    void closeAfter(Throwable cause, Channel channel) {
        if (cause instanceof IOException && channel instanceof DuplexChannel socket && socket.isOutputShutdown()) {
            // A write has failed. Netty closes the connection when it has read the rest of the input.
            return;
        }
        if (cause instanceof OutOfMemoryError exhausted) {
            loop.ranOutOfMemory(exhausted);
        } else if (cause instanceof LinkageError missing) {
            loop.cannotLoad(missing);
        } else if (!(cause instanceof IOException)) {
            LOG.error("{}: connection closed after an unexpected failure", Ports.remoteOf(channel), cause);
        }
        var _ = channel.close();
    }

    void countRefusal(Channel channel, ConnectionRefusal reason) {
        counters.refused(Ports.remoteOf(channel).host(), reason, loop.nowNanos());
    }
}
