package io.ticketing.wire;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Feeds bytes to a decoder in pieces, and checks that nothing is left in the channel. */
public final class Channels {
    private Channels() {}

    /** Returns the messages that the decoder produces from the pieces. */
    public static List<Object> decode(ChannelHandler decoder, byte[]... pieces) {
        EmbeddedChannel channel = new EmbeddedChannel(decoder);
        for (byte[] piece : pieces) {
            channel.writeInbound(Unpooled.copiedBuffer(piece));
        }
        List<Object> messages = received(channel);
        // Discard the output, because the decoder of wire protocol 0.3 answers keep-alives.
        channel.releaseOutbound();
        if (channel.finish()) {
            throw new AssertionError("The channel still held " + channel.inboundMessages());
        }
        return messages;
    }

    /** Removes and returns all messages that the channel has decoded so far. */
    public static List<Object> received(EmbeddedChannel channel) {
        List<Object> messages = new ArrayList<>();
        for (Object message = channel.readInbound(); message != null; message = channel.readInbound()) {
            messages.add(message);
        }
        return messages;
    }

    /** Splits the bytes into two pieces before this index. */
    public static byte[][] cut(byte[] bytes, int at) {
        return new byte[][] {Arrays.copyOf(bytes, at), Arrays.copyOfRange(bytes, at, bytes.length)};
    }

    /** Splits the bytes into pieces of one byte each. */
    public static byte[][] byteByByte(byte[] bytes) {
        byte[][] pieces = new byte[bytes.length][];
        for (int i = 0; i < bytes.length; i++) {
            pieces[i] = new byte[] {bytes[i]};
        }
        return pieces;
    }

    /** Concatenates the pieces. */
    public static byte[] join(List<byte[]> pieces) {
        byte[] joined = new byte[pieces.stream().mapToInt(piece -> piece.length).sum()];
        int at = 0;
        for (byte[] piece : pieces) {
            System.arraycopy(piece, 0, joined, at, piece.length);
            at += piece.length;
        }
        return joined;
    }
}
