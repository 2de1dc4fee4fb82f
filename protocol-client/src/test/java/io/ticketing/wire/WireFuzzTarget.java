package io.ticketing.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import io.ticketing.testing.FuzzTarget;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Checks the properties that the decoders must have in both versions of the wire protocol. */
public abstract class WireFuzzTarget extends FuzzTarget {

    /** Encodes a message as its sender would. It writes nothing for a message that only represents invalid bytes. */
    protected abstract void encode(Object message, ByteBuf out);

    /** Returns the example frames of this protocol version from the test vectors. */
    protected static List<byte[]> frames(String version) {
        return Stream.of("request", "reply")
                .flatMap(direction -> Vectors.of(version).frames(direction).stream())
                .map(Vectors.Vector::bytes)
                .toList();
    }

    /**
     * Checks that the decoder buffers less than one frame, gives the same result however the input is split, and
     * invents no message.
     *
     * @return whether the decoder found a message
     */
    protected boolean check(Supplier<ChannelHandler> decoder, int longestFrame, byte[] input) {
        List<Object> messages = decode(decoder.get(), longestFrame, input);
        assertThat(decode(decoder.get(), longestFrame, Channels.byteByByte(input)))
                .isEqualTo(messages);
        ByteBuf rest = Unpooled.wrappedBuffer(input);
        for (Object message : messages) {
            ByteBuf frame = Unpooled.buffer();
            encode(message, frame);
            if (frame.isReadable()) {
                int at = ByteBufUtil.indexOf(frame, rest);
                assertThat(at).as("where %s stands", message).isNotNegative();
                rest = rest.skipBytes(at + frame.readableBytes()).slice();
            }
        }
        return rest.readableBytes() < input.length;
    }

    /** Returns the decoded messages, with the error code in place of each protocol error. */
    private static List<Object> decode(ChannelHandler decoder, int longestFrame, byte[]... pieces) {
        EmbeddedChannel channel = new EmbeddedChannel(decoder);
        for (byte[] piece : pieces) {
            ByteBuf bytes = Unpooled.wrappedBuffer(piece.clone());
            try {
                channel.writeInbound(bytes);
            } catch (ProtocolException refused) {
                channel.inboundMessages().add(refused.problem().code());
            }
            if (bytes.readableBytes() >= longestFrame) {
                throw new AssertionError("The decoder keeps " + bytes.readableBytes() + " bytes.");
            }
        }
        channel.releaseOutbound();
        channel.finish();
        return Channels.received(channel);
    }
}
