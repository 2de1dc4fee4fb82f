package io.ticketing.wire.v04;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Computes the digests of the wire protocol 0.4 handshake. It does no I/O. See {@code docs/wire.md}. */
public final class Handshake {
    /** The length of the client's answer. */
    public static final int ANSWER_BYTES = 32;
    /** The byte with which the server accepts the client's answer. It sends 0 to reject the answer. */
    public static final int ACCEPTED = 1;

    private static final String ALGORITHM = "HmacSHA256";
    private static final byte[] PURPOSE = "TCK/CLIENT/AUTH3".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] EMPTY_KEY = {0};

    private Handshake() {}

    /**
     * Returns the 32-byte identity fingerprint that all standalone servers use in the handshake. Each cluster has its
     * own.
     */
    public static byte[] singleModeFingerprint() {
        try {
            return MessageDigest.getInstance("SHA-256")
                    .digest("ticketing/single/v3".getBytes(StandardCharsets.US_ASCII));
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("Every Java runtime has SHA-256.", impossible);
        }
    }

    /**
     * Computes the client's 32-byte answer to the server's hello.
     *
     * @param fingerprint the 32-byte identity fingerprint
     */
    public static byte[] answer(byte[] clientToken, byte[] fingerprint, ServerHello hello) {
        ByteBuf text = Unpooled.buffer()
                .writeBytes(PURPOSE)
                .writeShort(ServerHello.VERSION)
                .writeByte(hello.isCluster() ? 1 : 0)
                .writeBytes(fingerprint)
                .writeByte(hello.slot())
                .writeBytes(hello.nonce());
        return mac(clientToken).doFinal(ByteBufUtil.getBytes(text));
    }

    /** Returns whether a client's answer is correct. The comparison takes constant time. */
    public static boolean isRight(byte[] answer, byte[] clientToken, byte[] fingerprint, ServerHello hello) {
        return MessageDigest.isEqual(answer, answer(clientToken, fingerprint, hello));
    }

    /**
     * Creates the HMAC. Java refuses an empty key, so one zero byte is used instead, which is equivalent because HMAC
     * pads keys with zeros.
     */
    private static Mac mac(byte[] clientToken) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(clientToken.length == 0 ? EMPTY_KEY : clientToken, ALGORITHM));
            return mac;
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("Every Java runtime has HMAC-SHA256.", impossible);
        }
    }
}
