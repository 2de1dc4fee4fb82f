package io.ticketing.server.warmup;

import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.ImmediateEventExecutor;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.auth.AcceptedTokens;
import io.ticketing.server.auth.Credential;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.frontend.ClientConnection;
import io.ticketing.server.frontend.ConnectionsByToken;
import io.ticketing.server.frontend.FrontEndContext;
import io.ticketing.server.frontend.ServerWire;
import io.ticketing.server.loop.AbstractLockLoop;
import io.ticketing.server.loop.FrontEndCounters;
import io.ticketing.server.net.RateLimitedLog;
import java.security.SecureRandom;
import org.slf4j.helpers.NOPLogger;

/** A simulated client that has completed its handshake and sends its requests without a network. */
final class WarmUpClient {
    private static final Key KEY = Key.of("warm-up");
    private static final int SECONDS = 10;

    private final ServerWire wire;
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private long lastRequest;

    WarmUpClient(AbstractLockLoop loop, ServerWire wire) {
        this.wire = wire;
        FrontEndContext context = new FrontEndContext(
                loop,
                LockLimits.DEFAULT,
                () -> AcceptedTokens.OPEN,
                new ConnectionsByToken(loop),
                new SecureRandom(),
                new FrontEndCounters(),
                new DefaultChannelGroup(ImmediateEventExecutor.INSTANCE),
                new RateLimitedLog(NOPLogger.NOP_LOGGER, System::nanoTime));
        channel.pipeline()
                .addLast(wire.requestDecoder(), ClientConnection.open(context, wire, channel, Credential.NONE));
    }

    void acquire() {
        ByteBuf out = channel.alloc().buffer();
        lastRequest++;
        switch (wire.version()) {
            case V0_3 ->
                io.ticketing.wire.v03.RequestEncoder.encode(
                        new io.ticketing.wire.v03.request.Acquire(SECONDS, SECONDS, lastRequest, KEY), out);
            case V0_4 ->
                io.ticketing.wire.v04.RequestEncoder.encode(
                        new io.ticketing.wire.v04.request.Acquire(lastRequest, SECONDS, SECONDS, KeySet.of(KEY)), out);
        }
        send(out);
    }

    void release(long fencingToken) {
        ByteBuf out = channel.alloc().buffer();
        lastRequest++;
        switch (wire.version()) {
            case V0_3 ->
                io.ticketing.wire.v03.RequestEncoder.encode(
                        new io.ticketing.wire.v03.request.Release(fencingToken, KEY), out);
            case V0_4 ->
                io.ticketing.wire.v04.RequestEncoder.encode(
                        new io.ticketing.wire.v04.request.Release(lastRequest, fencingToken, KeySet.of(KEY)), out);
        }
        send(out);
    }

    private void send(ByteBuf request) {
        channel.writeInbound(request);
        channel.releaseOutbound();
    }

    void leave() {
        channel.finishAndReleaseAll();
    }
}
