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

/** What holds of the decoders of either wire. */
public abstract class WireFuzzTarget extends FuzzTarget {

    /** Writes a message as its sender would have; nothing for one that only stands for bad bytes. */
    protected abstract void encode(Object message, ByteBuf out);

    /** The published frames of this version. */
    protected static List<byte[]> frames(String version) {
        return Stream.of("request", "reply")
                .flatMap(direction -> Vectors.of(version).frames(direction).stream())
                .map(Vectors.Vector::bytes)
                .toList();
    }

    /**
     * It keeps less than a frame, says the same however the bytes are cut, and makes up no message.
     *
     * @return whether it found one
     */
    protected boolean check(Supplier<ChannelHandler> decoder, int longestFrame, byte[] input) {
        List<Object> messages = decode(decoder.get(), longestFrame, input);
        assertThat(decode(decoder.get(), longestFrame, Channels.singly(input))).isEqualTo(messages);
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

    /** The messages, and the code of each refusal in its place. */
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
