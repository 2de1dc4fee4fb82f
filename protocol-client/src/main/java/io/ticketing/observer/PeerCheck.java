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
 * Looks at the first bytes that a peer sends. An observer port answers with a Welcome or Refused message; anything else
 * is another kind of server, and is named. Steps aside after the first message.
 */
final class PeerCheck extends ByteToMessageDecoder {
    private static final int ENOUGH_BYTES = 8;

    private static final byte WELCOME_TAG = 0x0A;
    private static final byte REFUSED_TAG = 0x12;

    private final HostPort peer;

    PeerCheck(HostPort peer) {
        this.peer = peer;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (in.readableBytes() >= ENOUGH_BYTES) {
            judge(context, in, out);
        }
    }

    /** Some services say less than that and hang up, a TLS server its alert for example. */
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
            // Fired, not thrown: what is thrown at the end of a connection comes after the news of that end.
            context.fireExceptionCaught(new NotAnObserverPort(seen));
            return;
        }
        out.add(in.readRetainedSlice(in.readableBytes()));
        context.pipeline().remove(PeerCheck.class);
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

    /** The peer is no observer port. */
    static final class NotAnObserverPort extends ProtocolException {
        private static final long serialVersionUID = 1L;

        NotAnObserverPort(Problem seen) {
            super(seen);
        }
    }
}
