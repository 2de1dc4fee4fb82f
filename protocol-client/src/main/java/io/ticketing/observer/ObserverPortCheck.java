package io.ticketing.observer;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.wire.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Checks that the peer's first bytes are a {@code Welcome} or {@code Refused} message, as from an observer port. If
 * they are not, it reports which kind of server answered. It removes itself from the pipeline after the check.
 */
final class ObserverPortCheck extends ByteToMessageDecoder {
    private static final int ENOUGH_BYTES = 8;

    private static final byte WELCOME_TAG = 0x0A;
    private static final byte REFUSED_TAG = 0x12;

    private final HostPort peer;

    ObserverPortCheck(HostPort peer) {
        this.peer = peer;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (in.readableBytes() >= ENOUGH_BYTES) {
            judge(context, in, out);
        }
    }

    /**
     * Checks the bytes of a peer that sent only a few and closed the connection, such as a TLS server that sent an
     * alert.
     */
    @Override
    protected void decodeLast(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (in.isReadable()) {
            judge(context, in, out);
        }
    }

    private void judge(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (!looksLikeObserverReply(in)) {
            Problem seen = name(in);
            in.skipBytes(in.readableBytes());
            // Fire the exception instead of throwing it. If thrown while the connection closes, it would arrive after
            // channelInactive.
            context.fireExceptionCaught(new NotAnObserverPort(seen));
            return;
        }
        out.add(in.readRetainedSlice(in.readableBytes()));
        context.pipeline().remove(ObserverPortCheck.class);
    }

    private static boolean looksLikeObserverReply(ByteBuf in) {
        int tagAt = in.readerIndex();
        while (tagAt < in.writerIndex() && in.getByte(tagAt) < 0) {
            tagAt++;
        }
        tagAt++;
        return tagAt < in.writerIndex() && (in.getByte(tagAt) == WELCOME_TAG || in.getByte(tagAt) == REFUSED_TAG);
    }

    private Problem name(ByteBuf in) {
        String start = in.toString(in.readerIndex(), Math.min(in.readableBytes(), 32), StandardCharsets.ISO_8859_1);
        if (start.startsWith("TCKCLI3")) {
            return Problem.of("is.client04", peer, HostPort.OBSERVER_PORT_OFFSET);
        }
        if (start.startsWith("HTTP/")) {
            return Problem.of("is.web.observer", peer, HostPort.OBSERVER_PORT_OFFSET);
        }
        if (start.startsWith("SSH-")) {
            return Problem.of("is.ssh.observer", peer, HostPort.OBSERVER_PORT_OFFSET);
        }
        if (start.charAt(0) == 0x15 || start.charAt(0) == 0x16) {
            return Problem.of("is.tls.observer", peer);
        }
        return start.indexOf(' ') > 0
                ? Problem.of("is.client03", peer, HostPort.OBSERVER_PORT_OFFSET)
                : Problem.of("is.other.observer", peer, HostPort.OBSERVER_PORT_OFFSET);
    }

    /** Reports that the peer is not an observer port. */
    static final class NotAnObserverPort extends ProtocolException {
        private static final long serialVersionUID = 1L;

        NotAnObserverPort(Problem seen) {
            super(seen);
        }
    }
}
