package io.ticketing.app.operations.settings.keyring;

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
record EncryptedBytes(TokenEncryption encryption, byte[] nonce, byte[] sealed) {
    private static final byte[] MAGIC = "TCKTOKEN".getBytes(StandardCharsets.US_ASCII);
    private static final byte VERSION = 1;
    private static final int HEADER_BYTES = MAGIC.length + 1 + TokenEncryption.BYTES + TokenEncryption.NONCE_BYTES;
    private static final int SUM_BYTES = 32;

    static EncryptedBytes of(TokenEncryption encryption, SecretKeySpec key, byte[] nonce, byte[] plain) {
        return new EncryptedBytes(
                encryption, nonce, TokenEncryption.encrypt(key, nonce, header(encryption, nonce), plain));
    }

    /** Returns the decrypted bytes, or empty if the key is wrong. */
    Optional<byte[]> decrypt(SecretKeySpec key) {
        return TokenEncryption.decrypt(key, nonce, header(encryption, nonce), sealed);
    }

    private static byte[] header(TokenEncryption encryption, byte[] nonce) {
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES).put(MAGIC).put(VERSION);
        encryption.write(header);
        return header.put(nonce).array();
    }

    byte[] toBytes() {
        byte[] body = ByteBuffer.allocate(HEADER_BYTES + sealed.length)
                .put(header(encryption, nonce))
                .put(sealed)
                .array();
        return ByteBuffer.allocate(body.length + SUM_BYTES)
                .put(body)
                .put(sum(body))
                .array();
    }

    /** Parses a file. Returns empty if the file is damaged or is not in this version's format. */
    static Optional<EncryptedBytes> read(byte[] file) {
        int end = file.length - SUM_BYTES;
        if (end < HEADER_BYTES || !MessageDigest.isEqual(sum(Arrays.copyOf(file, end)), tail(file, end))) {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.wrap(file, 0, end);
        boolean ours = Arrays.equals(TokenEncryption.bytes(in, MAGIC.length), MAGIC) && in.get() == VERSION;
        if (!ours) {
            return Optional.empty();
        }
        TokenEncryption encryption = TokenEncryption.read(in);
        return encryption.isWithinLimits()
                ? Optional.of(new EncryptedBytes(
                        encryption,
                        TokenEncryption.bytes(in, TokenEncryption.NONCE_BYTES),
                        TokenEncryption.bytes(in, in.remaining())))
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
