package io.ticketing.server.wire03;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.ticketing.server.frontend.ServerHandshake;
import io.ticketing.wire.v03.Handshake;
import io.ticketing.wire.v03.HandshakeLine;
import io.ticketing.wire.v03.HandshakeLineDecoder;
import io.ticketing.wire.v03.ReplyEncoder;
import io.ticketing.wire.v03.reply.ErrorReply;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * The wire 0.3 handshake: the server sends a line with a nonce, and the client answers with a line that contains a
 * digest. See {@code docs/wire.md}.
 */
final class Handshake03 implements ServerHandshake {
    private static final String WORD = "TICKETING ";
    private static final int NONCE_BYTES = 16;
    private static final Pattern DIGEST = Pattern.compile("[\\w-]{43}");

    private final byte[] nonce;

    Handshake03(SecureRandom random) {
        byte[] bytes = new byte[NONCE_BYTES];
        random.nextBytes(bytes);
        this.nonce = HexFormat.of().formatHex(bytes).getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public ChannelHandler decoder() {
        return new HandshakeLineDecoder();
    }

    @Override
    public void writeHello(ByteBuf out) {
        out.writeCharSequence(WORD, StandardCharsets.US_ASCII);
        out.writeBytes(nonce).writeByte('\n');
    }

    @Override
    public boolean verify(Object answer, byte[] clientToken) {
        return Handshake.isRight(((HandshakeLine) answer).bytes(), clientToken, nonce);
    }

    @Override
    public boolean isDigest(Object answer) {
        return DIGEST.matcher(new String(((HandshakeLine) answer).bytes(), StandardCharsets.US_ASCII))
                .matches();
    }

    /** Writes nothing, because wire 0.3 has no acceptance message. */
    @Override
    public void writeAcceptance(ByteBuf out) {}

    @Override
    public void writeRefusal(ByteBuf out) {
        ReplyEncoder.encode(new ErrorReply(ErrorReply.AUTH_FAILED), out);
    }
}
