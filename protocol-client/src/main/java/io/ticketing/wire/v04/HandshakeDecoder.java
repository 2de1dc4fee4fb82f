package io.ticketing.wire.v04;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/**
 * Decodes the fixed-length messages of the wire protocol 0.4 handshake, and passes each on as {@link HandshakeBytes}.
 * It buffers any further bytes until it is removed from the pipeline. A server expects 32 bytes; a client expects 28
 * bytes and then 1.
 */
public final class HandshakeDecoder extends ByteToMessageDecoder {
    private final Queue<Integer> lengths = new ArrayDeque<>();

    private HandshakeDecoder(List<Integer> lengths) {
        this.lengths.addAll(lengths);
    }

    /** Returns a decoder for a server, which receives the client's answer. */
    public static HandshakeDecoder ofServer() {
        return new HandshakeDecoder(List.of(Handshake.ANSWER_BYTES));
    }

    /**
     * Returns a decoder for a client, which receives the server's hello and then the byte that accepts or rejects the
     * client.
     */
    public static HandshakeDecoder ofClient() {
        return new HandshakeDecoder(List.of(ServerHello.BYTES, 1));
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        Integer length = lengths.peek();
        if (length != null && in.readableBytes() >= length) {
            lengths.remove();
            byte[] bytes = new byte[length];
            in.readBytes(bytes);
            out.add(new HandshakeBytes(bytes));
        }
    }
}
