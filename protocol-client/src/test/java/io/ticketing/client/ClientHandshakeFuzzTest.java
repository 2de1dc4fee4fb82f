package io.ticketing.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.testing.FuzzTarget;
import io.ticketing.wire.v04.ServerHello;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks that, whatever bytes a server sends, the connection ends exactly once and with a reason that has a message.
 */
class ClientHandshakeFuzzTest extends FuzzTarget {
    @Override
    protected List<byte[]> examples() {
        ByteBuf wire04 = Unpooled.buffer();
        new ServerHello(false, 255, new byte[ServerHello.NONCE_BYTES]).write(wire04);
        wire04.writeBytes(new byte[] {1, 'L', 0, 1, 0, 'B', 0, 8}).writeLong(1);
        return List.of(
                ByteBufUtil.getBytes(wire04),
                "hello nonce\nLa:1\nA1234567812345678k\nEno_leader\nMa:2\n".getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    protected boolean read(byte[] input, Path folder) {
        Events events = new Events();
        EmbeddedChannel channel = new EmbeddedChannel(
                new WireDetector(),
                new ClientHandshake(ClientOptions.to(HostPort.DEFAULT), Duration.ofDays(1), events));
        channel.writeInbound(Unpooled.copiedBuffer(input));
        channel.finishAndReleaseAll();

        assertThat(events.ends).hasSize(1);
        if (events.ends.getFirst() instanceof SessionEnd.Lost(Problem problem)) {
            assertThat(problem.code())
                    .as("what became of an exception: %s", problem)
                    .isNotIn("verbatim", "of");
        }
        return events.isReady;
    }

    private static final class Events implements SessionEvents {
        final List<SessionEnd> ends = new ArrayList<>();
        boolean isReady;

        @Override
        public void ready(Session session, WireVersion wire) {
            isReady = true;
        }

        @Override
        public void notServed(PendingRequest pending, Refusal refusal) {}

        @Override
        public void moved(PendingRequest pending, SessionEnd.Redirected redirected) {}

        @Override
        public void leaderChanged(NodeName leader) {}

        @Override
        public void ended(SessionEnd end, List<PendingRequest> unanswered) {
            ends.add(end);
        }
    }
}
