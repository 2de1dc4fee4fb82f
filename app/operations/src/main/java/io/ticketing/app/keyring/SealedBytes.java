package io.ticketing.app.keyring;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.spec.SecretKeySpec;

/**
 * The content of an encrypted token file: "TCKTOKEN", a version, the key derivation parameters, a nonce, the encrypted
 * tokens, and a SHA-256 checksum of all of those. The cipher cannot distinguish a wrong passphrase from a damaged file,
 * so the checksum is used to detect accidental damage.
 */
@SuppressWarnings("ArrayRecordComponent") // The arrays are never modified.
record SealedBytes(Sealing sealing, byte[] nonce, byte[] sealed) {
    private static final byte[] MAGIC = "TCKTOKEN".getBytes(StandardCharsets.US_ASCII);
    private static final byte VERSION = 1;
    private static final int HEADER_BYTES = MAGIC.length + 1 + Sealing.BYTES + Sealing.NONCE_BYTES;
    private static final int SUM_BYTES = 32;

    static SealedBytes of(Sealing sealing, SecretKeySpec key, byte[] nonce, byte[] plain) {
        return new SealedBytes(sealing, nonce, Sealing.seal(key, nonce, header(sealing, nonce), plain));
    }

    /** Returns the decrypted bytes, or empty if the key is wrong. */
    Optional<byte[]> open(SecretKeySpec key) {
        return Sealing.open(key, nonce, header(sealing, nonce), sealed);
    }

    private static byte[] header(Sealing sealing, byte[] nonce) {
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES).put(MAGIC).put(VERSION);
        sealing.write(header);
        return header.put(nonce).array();
    }

    byte[] written() {
        byte[] body = ByteBuffer.allocate(HEADER_BYTES + sealed.length)
                .put(header(sealing, nonce))
                .put(sealed)
                .array();
        return ByteBuffer.allocate(body.length + SUM_BYTES)
                .put(body)
                .put(sum(body))
                .array();
    }

    /** Parses a file. Returns empty if the file is damaged or is not in this version's format. */
    static Optional<SealedBytes> read(byte[] file) {
        int end = file.length - SUM_BYTES;
        if (end < HEADER_BYTES || !MessageDigest.isEqual(sum(Arrays.copyOf(file, end)), tail(file, end))) {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.wrap(file, 0, end);
        boolean ours = Arrays.equals(Sealing.bytes(in, MAGIC.length), MAGIC) && in.get() == VERSION;
        if (!ours) {
            return Optional.empty();
        }
        Sealing sealing = Sealing.read(in);
        return sealing.isSane()
                ? Optional.of(new SealedBytes(
                        sealing, Sealing.bytes(in, Sealing.NONCE_BYTES), Sealing.bytes(in, in.remaining())))
                : Optional.empty();
    }

    private static byte[] tail(byte[] file, int from) {
        return Arrays.copyOfRange(file, from, file.length);
    }

    private static byte[] sum(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("This Java runtime does not provide SHA-256.", missing);
        }
    }
}
