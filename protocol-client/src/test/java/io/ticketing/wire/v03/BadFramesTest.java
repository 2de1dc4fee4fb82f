package io.ticketing.wire.v03;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.ticketing.protocol.Key;
import io.ticketing.testing.Seeds;
import io.ticketing.wire.Channels;
import io.ticketing.wire.v03.reply.Busy;
import io.ticketing.wire.v03.reply.ErrorReply;
import io.ticketing.wire.v03.reply.ReplyType;
import io.ticketing.wire.v03.reply.Skipped;
import io.ticketing.wire.v03.request.Malformed;
import io.ticketing.wire.v03.request.Malformed.Reason;
import io.ticketing.wire.v03.request.Release;
import io.ticketing.wire.v03.request.Request;
import io.ticketing.wire.v03.request.RequestType;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class BadFramesTest {
    private static final byte[] GOOD = release("k");

    @Test
    void aKeyOfNoBytesIsToldAndTheNextFrameIsRead() {
        assertThat(decoded(release(""), GOOD)).containsExactly(new Malformed(Reason.BAD_KEY), good());
    }

    @Test
    void aKeyWithSpaceOrCarriageReturnOrBadUtf8IsToldAndTheNextFrameIsRead() {
        for (byte[] bad : List.of(bytes("a b"), bytes("a\r"), new byte[] {(byte) 0xC3, 0x28})) {
            assertThat(decoded(release(bad), GOOD)).containsExactly(new Malformed(Reason.BAD_KEY), good());
        }
    }

    @Test
    void aLeaseOfZeroIsToldAndTheNextFrameIsRead() {
        byte[] acquire = Channels.join(List.of(new byte[] {'A', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 'k', '\n'}));

        assertThat(decoded(acquire, GOOD)).containsExactly(new Malformed(Reason.BAD_LEASE), good());
    }

    @Test
    void aKeyOf129BytesLosesTheFramingAndAllThatFollowsIsSwallowed() {
        assertThat(decoded(release("k".repeat(129)), GOOD)).containsExactly(new Malformed(Reason.TOO_LONG));
    }

    @Test
    void anUnknownOpcodeLosesTheFramingAndAllThatFollowsIsSwallowed() {
        assertThat(decoded(bytes("GET / HTTP/1.1\n"), GOOD)).containsExactly(new Malformed(Reason.BAD_OPCODE));
    }

    @Test
    void aReplyWithTextOver192BytesIsSkippedHoweverItIsCut() {
        byte[] tooLong =
                Channels.join(List.of(new byte[] {'B', 0, 0, 0, 0, 0, 0, 0, 1}, bytes("k".repeat(300) + "\n")));
        byte[] next = Channels.join(List.of(new byte[] {'B', 0, 0, 0, 0, 0, 0, 0, 2}, bytes("k\n")));
        byte[] both = Channels.join(List.of(tooLong, next));

        for (int at = 0; at <= both.length; at++) {
            assertThat(Channels.decode(new ReplyDecoder(), Channels.cut(both, at)))
                    .containsExactly(new Skipped((byte) 'B'), new Busy(2, Key.of("k")));
        }
    }

    @Test
    void aReplyOfAnUnknownOpcodeIsSkippedHoweverItIsCut() {
        byte[] all = bytes("X\nZ" + "A".repeat(300) + "\nB\0\0\0\0\0\0\0\2k\n");
        for (int at = 0; at <= all.length; at++) {
            assertThat(Channels.decode(new ReplyDecoder(), Channels.cut(all, at)))
                    .containsExactly(new Skipped((byte) 'X'), new Skipped((byte) 'Z'), new Busy(2, Key.of("k")));
        }
    }

    @Test
    void anyBytesEndInRequestsAndHoldNoMoreThanOneFrame() {
        Seeds.each(2_000, random -> {
            byte[] noise = Seeds.bytes(random, 0, 400);
            RequestDecoder decoder = new RequestDecoder();
            EmbeddedChannel channel = new EmbeddedChannel(decoder);
            channel.writeInbound(Unpooled.copiedBuffer(noise));

            assertThat(Channels.received(channel)).allMatch(message -> message instanceof Request);
            channel.pipeline().remove(decoder);
            ByteBuf held = channel.readInbound();
            assertThat(held == null ? 0 : held.readableBytes())
                    .isLessThanOrEqualTo(1 + RequestType.ACQUIRE.fixedBytes() + Key.MAX_BYTES);
        });
    }

    @Test
    void afterAnyBytesAndEnoughLineEndsRepliesAreReadAgain() {
        Seeds.each(2_000, random -> {
            byte[] noise = Seeds.bytes(random, 0, 400);
            byte[] next = bytes("\n".repeat(ReplyType.GRANTED.fixedBytes() + 1) + "B\0\0\0\0\0\0\0\2k\n");
            assertThat(Channels.decode(new ReplyDecoder(), Channels.join(List.of(noise, next))))
                    .endsWith(new Busy(2, Key.of("k")));
        });
    }

    private static List<Object> decoded(byte[] first, byte[] second) {
        return Channels.decode(new RequestDecoder(), Channels.join(List.of(first, second)));
    }

    private static Request good() {
        return new Release(7, Key.of("k"));
    }

    private static byte[] release(String key) {
        return release(bytes(key));
    }

    private static byte[] release(byte[] key) {
        return Channels.join(List.of(new byte[] {'R', 0, 0, 0, 0, 0, 0, 0, 7}, key, bytes("\n")));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void anEmptyLineBetweenRequestsMeansNothing() {
        assertThat(decoded(bytes("\n"), GOOD)).containsExactly(good());
    }

    @Test
    void aFrameWithoutTextNeedsNoMoreBytesBehindIt() {
        EmbeddedChannel server = new EmbeddedChannel(new RequestDecoder());
        server.writeInbound(Unpooled.copiedBuffer(release("")));
        assertThat(Channels.received(server)).containsExactly(new Malformed(Reason.BAD_KEY));
        assertThat(Channels.decode(new ReplyDecoder(), bytes("E\n"))).containsExactly(new ErrorReply(""));
    }

    @Test
    void aReplyWithTextOf192BytesIsReadThoughItsEndComesLater() {
        String text = "x".repeat(192);
        assertThat(Channels.decode(new ReplyDecoder(), bytes("E" + text), bytes("\n")))
                .containsExactly(new ErrorReply(text));
    }

    @Test
    void onlyTwoReasonsEndTheConnection() {
        assertThat(Reason.values())
                .filteredOn(Reason::losesFraming)
                .extracting(Reason::text)
                .containsExactly("bad_op", "too_long");
    }
}
