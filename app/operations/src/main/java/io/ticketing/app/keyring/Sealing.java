package io.ticketing.app.keyring;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;

/**
 * How a passphrase becomes a key, and a key seals bytes: Argon2id (RFC 9106), then AES-256-GCM, which also vouches for the
 * header that these values stand in.
 *
 * @param memoryKib what a guess costs in memory
 * @param passes over that memory
 * @param lanes that can be worked on at once
 * @param salt 16 bytes, chosen once for a file
 */
@SuppressWarnings("ArrayRecordComponent") // The bytes are never changed.
record Sealing(int memoryKib, int passes, int lanes, byte[] salt) {
    /** The second choice that RFC 9106 recommends: a third of a second here, and 64 MB for each guess. */
    static final int MEMORY_KIB = 65_536;

    static final int PASSES = 3;
    static final int LANES = 4;
    static final int SALT_BYTES = 16;
    static final int NONCE_BYTES = 12;
    /** Memory, passes, lanes and salt. */
    static final int BYTES = 3 * Integer.BYTES + SALT_BYTES;

    private static final int KEY_BYTES = 32;
    private static final int TAG_BITS = 128;
    /** What a file may ask this program for; far more than any was written with. */
    private static final int MOST_MEMORY_KIB = 1 << 20;

    private static final int MOST_PASSES = 64;
    private static final int LEAST_MEMORY_PER_LANE_KIB = 8;

    /** As a new file has it. */
    static Sealing with(byte[] salt) {
        return new Sealing(MEMORY_KIB, PASSES, LANES, salt);
    }

    static Sealing read(ByteBuffer in) {
        return new Sealing(in.getInt(), in.getInt(), in.getInt(), bytes(in, SALT_BYTES));
    }

    static byte[] bytes(ByteBuffer in, int count) {
        byte[] bytes = new byte[count];
        in.get(bytes);
        return bytes;
    }

    void write(ByteBuffer out) {
        out.putInt(memoryKib).putInt(passes).putInt(lanes).put(salt);
    }

    /** Whether somebody could have meant these values. */
    boolean isSane() {
        return lanes > 0
                && passes > 0
                && passes <= MOST_PASSES
                && memoryKib <= MOST_MEMORY_KIB
                && memoryKib / lanes >= LEAST_MEMORY_PER_LANE_KIB;
    }

    /** The key of this passphrase, which costs time and memory on purpose. */
    SecretKeySpec key(char[] passphrase) {
        Argon2BytesGenerator generator = new Argon2BytesGenerator();
        generator.init(new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
                .withVersion(Argon2Parameters.ARGON2_VERSION_13)
                .withMemoryAsKB(memoryKib)
                .withIterations(passes)
                .withParallelism(lanes)
                .withSalt(salt)
                .build());
        byte[] key = new byte[KEY_BYTES];
        generator.generateBytes(passphrase, key);
        SecretKeySpec spec = new SecretKeySpec(key, "AES");
        Arrays.fill(key, (byte) 0);
        return spec;
    }

    static byte[] seal(SecretKeySpec key, byte[] nonce, byte[] header, byte[] plain) {
        try {
            return cipher(Cipher.ENCRYPT_MODE, key, nonce, header).doFinal(plain);
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("Every Java has AES-GCM.", missing);
        }
    }

    /** What was sealed, or empty when another key sealed it, or somebody changed it. */
    static Optional<byte[]> open(SecretKeySpec key, byte[] nonce, byte[] header, byte[] sealed) {
        try {
            return Optional.of(cipher(Cipher.DECRYPT_MODE, key, nonce, header).doFinal(sealed));
        } catch (AEADBadTagException other) {
            return Optional.empty();
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("Every Java has AES-GCM.", missing);
        }
    }

    private static Cipher cipher(int mode, SecretKeySpec key, byte[] nonce, byte[] header)
            throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce));
        cipher.updateAAD(header);
        return cipher;
    }
}
