package io.ticketing.wire.v03;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.ticketing.problem.Problem;
import io.ticketing.wire.ProtocolException;
import java.util.List;

/**
 * Decodes the single handshake line that a client or a server receives, and passes it on as a {@link HandshakeLine}. It
 * buffers any further bytes until the next handler removes it from the pipeline. If the first 192 bytes contain no LF,
 * it throws a {@link ProtocolException}.
 */
public final class HandshakeLineDecoder extends ByteToMessageDecoder {
    private boolean done;

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (done) {
            return;
        }
        int length = in.bytesBefore(Math.min(in.readableBytes(), WireLimits.MAX_HANDSHAKE_LINE_BYTES), (byte) '\n');
        if (length >= 0) {
            byte[] line = new byte[length];
            in.readBytes(line).skipBytes(1);
            done = true;
            out.add(new HandshakeLine(line));
        } else if (in.readableBytes() >= WireLimits.MAX_HANDSHAKE_LINE_BYTES) {
            in.skipBytes(in.readableBytes());
            done = true;
            throw new ProtocolException(Problem.of("wire.line"));
        }
    }
}
