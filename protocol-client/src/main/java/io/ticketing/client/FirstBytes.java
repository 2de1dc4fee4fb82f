package io.ticketing.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.DecoderException;
import io.ticketing.protocol.KeyText;
import io.ticketing.wire.v03.HandshakeLineDecoder;
import io.ticketing.wire.v04.HandshakeDecoder;
import io.ticketing.wire.v04.ServerHello;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Tells by the server's first bytes which wire it speaks, and names what is no Ticketing server; then steps aside. Tells
 * what it has seen so far as a {@link Heard} event.
 */
final class FirstBytes extends ByteToMessageDecoder {
    private static final int ENOUGH_BYTES = 8;
    private static final int SHOWN_BYTES = 32;
    private static final String OTHER_PORT = "Check host and port.";
    /** Those who speak first, or who speak to somebody who stays silent. */
    private static final List<OtherService> OTHER_SERVICES = List.of(
            new OtherService("HTTP/", "a web server. " + OTHER_PORT),
            new OtherService("SSH-", "an SSH server. " + OTHER_PORT),
            new OtherService("220 ", "a mail or FTP server. " + OTHER_PORT),
            new OtherService("220-", "a mail or FTP server. " + OTHER_PORT),
            new OtherService("+OK", "a mail server. " + OTHER_PORT),
            new OtherService("* OK", "a mail server. " + OTHER_PORT));

    private boolean decided;

    private record OtherService(String firstWord, String name) {}

    /**
     * What the server said first.
     *
     * @param start the beginning of it, with everything invisible escaped
     */
    record Heard(String start) {}

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (decided) {
            in.skipBytes(in.readableBytes());
            return;
        }
        context.fireUserEventTriggered(new Heard(KeyText.escaped(text(start(in, SHOWN_BYTES)))));
        byte[] start = start(in, ENOUGH_BYTES);
        if (isEnough(start)) {
            decided = true;
            ChannelHandler next = decoderFor(start);
            context.pipeline().addAfter(context.name(), null, next);
            context.pipeline().remove(this);
        }
    }

    private static byte[] start(ByteBuf in, int most) {
        return ByteBufUtil.getBytes(in, in.readerIndex(), Math.min(in.readableBytes(), most));
    }

    private static String text(byte[] start) {
        return new String(start, StandardCharsets.ISO_8859_1);
    }

    private static boolean isEnough(byte[] start) {
        return start.length == ENOUGH_BYTES || isTls(start) || text(start).contains("\n");
    }

    private static ChannelHandler decoderFor(byte[] start) {
        otherServiceName(start).ifPresent(name -> {
            throw new NotTicketing(name);
        });
        return start.length == ENOUGH_BYTES && ServerHello.startsAsHello(start)
                ? HandshakeDecoder.ofClient()
                : new HandshakeLineDecoder();
    }

    private static Optional<String> otherServiceName(byte[] start) {
        if (isTls(start)) {
            return Optional.of("a TLS server. Connect with TLS, or use a port without it.");
        }
        String text = text(start);
        return OTHER_SERVICES.stream()
                .filter(otherService -> text.startsWith(otherService.firstWord()))
                .map(OtherService::name)
                .findFirst();
    }

    /** An alert or a handshake record. */
    private static boolean isTls(byte[] start) {
        return start[0] == 0x15 || start[0] == 0x16;
    }

    /** The peer is something else. */
    static final class NotTicketing extends DecoderException {
        private static final long serialVersionUID = 1L;

        NotTicketing(String seen) {
            super(seen);
        }

        /** Expected from any other service, so it carries no stack trace. */
        @Override
        public synchronized Throwable fillInStackTrace() {
            return this;
        }
    }
}
