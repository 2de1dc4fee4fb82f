package io.ticketing.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.KeyText;
import io.ticketing.wire.ProtocolException;
import io.ticketing.wire.v03.HandshakeLineDecoder;
import io.ticketing.wire.v04.HandshakeDecoder;
import io.ticketing.wire.v04.ServerHello;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Detects the server's protocol version from its first bytes, or identifies another kind of service. It then removes
 * itself from the pipeline. Until then it fires the bytes received so far as a {@link Greeting} event.
 */
final class WireDetector extends ByteToMessageDecoder {
    private static final int ENOUGH_BYTES = 8;
    private static final int SHOWN_BYTES = 32;

    private boolean decided;

    /**
     * The first bytes that the server sent.
     *
     * @param start those bytes as text, with invisible characters escaped
     */
    record Greeting(String start) {}

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (decided) {
            in.skipBytes(in.readableBytes());
            return;
        }
        context.fireUserEventTriggered(new Greeting(KeyText.escaped(text(start(in, SHOWN_BYTES)))));
        byte[] start = start(in, ENOUGH_BYTES);
        if (isEnough(start)) {
            decided = true;
            ChannelHandler next = decoderFor(ServerName.of(context.channel()), start);
            context.pipeline().addAfter(context.name(), null, next);
            context.pipeline().remove(this);
        }
    }

    private static byte[] start(ByteBuf in, int max) {
        return ByteBufUtil.getBytes(in, in.readerIndex(), Math.min(in.readableBytes(), max));
    }

    private static String text(byte[] start) {
        return new String(start, StandardCharsets.ISO_8859_1);
    }

    private static boolean isEnough(byte[] start) {
        return start.length == ENOUGH_BYTES || isTls(start) || text(start).contains("\n");
    }

    private static ChannelHandler decoderFor(String peer, byte[] start) {
        otherService(peer, start).ifPresent(problem -> {
            throw new NotTicketing(problem);
        });
        return start.length == ENOUGH_BYTES && ServerHello.startsAsHello(start)
                ? HandshakeDecoder.ofClient()
                : new HandshakeLineDecoder();
    }

    /** Recognises common services that send a greeting, or that send an error to a silent client. */
    private static Optional<Problem> otherService(String peer, byte[] start) {
        String text = text(start);
        if (isTls(start)) {
            return Optional.of(Problem.of("is.tls", peer));
        }
        if (text.startsWith("HTTP/")) {
            return Optional.of(Problem.of("is.web", peer));
        }
        if (text.startsWith("SSH-")) {
            return Optional.of(Problem.of("is.ssh", peer));
        }
        if (text.startsWith("220 ") || text.startsWith("220-")) {
            return Optional.of(Problem.of("is.ftp", peer));
        }
        return text.startsWith("+OK") || text.startsWith("* OK")
                ? Optional.of(Problem.of("is.mail", peer))
                : Optional.empty();
    }

    /** Returns whether the bytes start a TLS alert record or a TLS handshake record. */
    private static boolean isTls(byte[] start) {
        return start[0] == 0x15 || start[0] == 0x16;
    }

    /** Thrown when the peer is not a Ticketing server. */
    static final class NotTicketing extends ProtocolException {
        private static final long serialVersionUID = 1L;

        NotTicketing(Problem seen) {
            super(seen);
        }
    }
}
