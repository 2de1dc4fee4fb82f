package io.ticketing.server.frontend;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.netty.util.concurrent.MockTicker;
import io.netty.util.concurrent.Ticker;
import io.ticketing.observer.proto.ConnectionRefusal;
import io.ticketing.observer.proto.RefusedConnections;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.auth.AcceptedTokens;
import io.ticketing.server.config.Listener.Options;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.loop.FrontEndCounters;
import io.ticketing.server.loop.ManualLoopThread;
import io.ticketing.server.net.LingeringClose;
import io.ticketing.server.net.RateLimitedLog;
import io.ticketing.server.net.ServerTls;
import io.ticketing.server.single.InMemoryLockLoop;
import io.ticketing.server.tls.Pki;
import io.ticketing.server.wire03.ServerWire03;
import io.ticketing.server.wire04.Identity;
import io.ticketing.server.wire04.ServerWire04;
import io.ticketing.wire.v04.Handshake;
import io.ticketing.wire.v04.ReplyDecoder;
import io.ticketing.wire.v04.ServerHello;
import io.ticketing.wire.v04.reply.Granted;
import io.ticketing.wire.v04.reply.Released;
import io.ticketing.wire.v04.reply.TimedOut;
import io.ticketing.wire.v04.request.Acquire;
import io.ticketing.wire.v04.request.Release;
import io.ticketing.wire.v04.request.Request;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Tests the timeouts of handshakes and waits in virtual time. See {@code docs/wire.md}. */
class TimeLimitsTest {
    private static final KeySet KEY = KeySet.of(Key.of("k"));

    private final MockTicker ticker = Ticker.newMockTicker();
    private final ManualLoopThread thread = new ManualLoopThread();
    private final FrontEndCounters counters = new FrontEndCounters();
    private final DefaultChannelGroup channels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final FrontEndContext context = new FrontEndContext(
            new InMemoryLockLoop(LockLimits.DEFAULT, 0, thread, thread),
            LockLimits.DEFAULT,
            () -> AcceptedTokens.OPEN,
            new ConnectionsByToken(Runnable::run),
            new SecureRandom(),
            counters,
            channels,
            new RateLimitedLog(LoggerFactory.getLogger(TimeLimitsTest.class), ticker::nanoTime));

    @AfterEach
    void close() {
        var _ = channels.close();
    }

    @ParameterizedTest
    @EnumSource
    void aSilentPeerIsClosedWithoutARefusalAfterTenSeconds(WireVersion wire) {
        EmbeddedChannel peer = connect(wire);
        byte[] hello = received(peer);
        assertThat(hello).isNotEmpty();

        pass(peer, 9_999);
        assertThat(peer.isOpen()).isTrue();
        assertThat(received(peer)).isEmpty();
        pass(peer, 1);
        assertCutOff(peer);
    }

    @ParameterizedTest
    @EnumSource
    void sendingAByteEachSecondDoesNotExtendTheHandshakeTimeout(WireVersion wire) {
        EmbeddedChannel peer = connect(wire);
        received(peer);
        for (int second = 1; second < 10; second++) {
            pass(peer, 1_000);
            send(peer, "x".getBytes(StandardCharsets.US_ASCII));
            assertThat(peer.isOpen()).as("after %d s", second).isTrue();
        }
        pass(peer, 1_000);
        assertCutOff(peer);
    }

    @Test
    void anAnswerThatIsWholeJustInTimeIsLetIn() {
        EmbeddedChannel peer = connect(WireVersion.V0_4);
        byte[] answer =
                Handshake.answer(new byte[0], Handshake.singleModeFingerprint(), ServerHello.read(received(peer)));
        send(peer, Arrays.copyOf(answer, 31));
        pass(peer, 9_999);
        send(peer, Arrays.copyOfRange(answer, 31, 32));
        pass(peer, 60_000);

        assertThat(received(peer)).containsExactly(1);
        assertThat(peer.isOpen()).isTrue();
        assertThat(counters.refusedCount()).isZero();
    }

    @Test
    void anUnfinishedTlsHandshakeIsClosedWithoutAnAlert(@TempDir Path directory) throws Exception {
        Pki pki = new Pki(directory);
        try (ServerTls tls = ServerTls.open(pki.write("server", pki.issue(Pki.ofLoopback())))) {
            EmbeddedChannel peer = connect(WireVersion.V0_4, Optional.of(tls));
            pass(peer, 10_000);
            assertCutOff(peer);

            EmbeddedChannel atAStop = connect(WireVersion.V0_4, Optional.of(tls));
            LingeringClose.after(atAStop, Unpooled.EMPTY_BUFFER);
            pass(atAStop, 1_000);
            assertThat(received(atAStop)).isEmpty();
            assertThat(atAStop.isOpen()).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 200})
    void aWaitOnWire04EndsAQuarterOfASecondEarly(int waitSeconds) {
        EmbeddedChannel peer = waiting04(waitSeconds);
        thread.advanceSeconds(waitSeconds - 0.251);
        assertThat(received(peer)).isEmpty();

        thread.advanceSeconds(0.001);
        assertThat(replies04(peer)).containsExactly(new TimedOut(2));
    }

    @Test
    void aKeyThatComesFreeJustBeforeThatIsGranted() {
        assertThat(releaseAfter(749)).containsExactlyInAnyOrder(new Granted(2, 2), new Released(3));
    }

    @Test
    void aKeyThatComesFreeAfterThatIsNotGranted() {
        assertThat(releaseAfter(751)).containsExactly(new TimedOut(2), new Released(3));
    }

    private List<Object> releaseAfter(long millis) {
        EmbeddedChannel peer = waiting04(1);
        thread.advanceSeconds(millis / 1e3);
        ask(peer, new Release(3, 1, KEY));
        return replies04(peer);
    }

    /**
     * Returns a wire 0.4 connection that holds the key with fencing token 1, and waits for the same key with request id
     * 2.
     */
    private EmbeddedChannel waiting04(int waitSeconds) {
        EmbeddedChannel peer = connect(WireVersion.V0_4);
        send(peer, Handshake.answer(new byte[0], Handshake.singleModeFingerprint(), ServerHello.read(received(peer))));
        ask(peer, new Acquire(1, 0, 250, KEY));
        received(peer);
        ask(peer, new Acquire(2, waitSeconds, 250, KEY));
        return peer;
    }

    /** Injects a request object. The decoder passes on anything that is not bytes. */
    private static void ask(EmbeddedChannel peer, Request request) {
        peer.writeInbound(request);
    }

    private static List<Object> replies04(EmbeddedChannel peer) {
        EmbeddedChannel decoding = new EmbeddedChannel(new ReplyDecoder());
        send(decoding, received(peer));
        return List.copyOf(decoding.inboundMessages());
    }

    private void assertCutOff(EmbeddedChannel peer) {
        assertThat(received(peer)).as("what a client would take for a refusal").isEmpty();
        assertThat(peer.isOpen()).isFalse();
        assertThat(counters.refusedCount()).isOne();
        assertThat(counters.recentRefusals(0, 0))
                .extracting(RefusedConnections::getReason)
                .containsExactly(ConnectionRefusal.CONNECTION_REFUSAL_TIMEOUT);
    }

    private EmbeddedChannel connect(WireVersion wire) {
        return connect(wire, Optional.empty());
    }

    private EmbeddedChannel connect(WireVersion wire, Optional<ServerTls> tls) {
        return EmbeddedChannel.builder()
                .ticker(ticker)
                .handlers(new FrontEnd(context, wireOf(wire), tls))
                .build();
    }

    private static ServerWire wireOf(WireVersion wire) {
        return switch (wire) {
            case V0_3 -> new ServerWire03(Options.SPECIFICATION);
            case V0_4 -> new ServerWire04(Identity.single());
        };
    }

    private void pass(EmbeddedChannel peer, long millis) {
        ticker.advance(millis, TimeUnit.MILLISECONDS);
        peer.runPendingTasks();
    }

    private static void send(EmbeddedChannel peer, byte[] bytes) {
        peer.writeInbound(Unpooled.copiedBuffer(bytes));
    }

    private static byte[] received(EmbeddedChannel peer) {
        ByteBuf all = Unpooled.buffer();
        for (ByteBuf one = peer.readOutbound(); one != null; one = peer.readOutbound()) {
            all.writeBytes(one);
            one.release();
        }
        return ByteBufUtil.getBytes(all);
    }
}
