package io.ticketing.server.wire04;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.ticketing.server.frontend.ServerHandshake;
import io.ticketing.wire.v04.Handshake;
import io.ticketing.wire.v04.HandshakeBytes;
import io.ticketing.wire.v04.HandshakeDecoder;
import io.ticketing.wire.v04.ServerHello;
import java.security.SecureRandom;

/**
 * The wire 0.4 handshake: the server's hello, the client's digest of it, and one byte that accepts or rejects the
 * digest. See {@code docs/wire.md}.
 */
final class Handshake04 implements ServerHandshake {
    private static final int REJECTED = 0;

    private final Identity identity;
    private final ServerHello hello;

    Handshake04(Identity identity, SecureRandom random) {
        this.identity = identity;
        byte[] nonce = new byte[ServerHello.NONCE_BYTES];
        random.nextBytes(nonce);
        this.hello = new ServerHello(identity.isCluster(), identity.slot(), nonce);
    }

    @Override
    public ChannelHandler decoder() {
        return HandshakeDecoder.ofServer();
    }

    @Override
    public void writeHello(ByteBuf out) {
        hello.write(out);
    }

    @Override
    public boolean verify(Object answer, byte[] clientToken) {
        return Handshake.isRight(((HandshakeBytes) answer).bytes(), clientToken, identity.fingerprint(), hello);
    }

    @Override
    public void writeAcceptance(ByteBuf out) {
        out.writeByte(Handshake.ACCEPTED);
    }

    @Override
    public void writeRefusal(ByteBuf out) {
        out.writeByte(REJECTED);
    }
}
