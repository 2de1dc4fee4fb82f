package io.ticketing.app.operations.settings.keyring;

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
 * The parameters and algorithms that encrypt a token file. Argon2id (RFC 9106) derives a key from the passphrase.
 * AES-256-GCM then encrypts the content and authenticates the header that contains these parameters.
 *
 * @param memoryKib the memory that each attempt at the passphrase needs
 * @param passes the number of passes over that memory
 * @param lanes the degree of parallelism
 * @param salt 16 bytes, chosen once for each file
 */
@SuppressWarnings("ArrayRecordComponent") // The array is never modified.
record TokenEncryption(int memoryKib, int passes, int lanes, byte[] salt) {
    /**
     * The memory cost of the second option that RFC 9106 recommends. Each attempt needs 64 MB and about a third of a
     * second.
     */
    static final int MEMORY_KIB = 65_536;

    static final int PASSES = 3;
    static final int LANES = 4;
    static final int SALT_BYTES = 16;
    static final int NONCE_BYTES = 12;
    /** The serialized size of the memory cost, passes, lanes and salt. */
    static final int BYTES = 3 * Integer.BYTES + SALT_BYTES;

    private static final int KEY_BYTES = 32;
    private static final int TAG_BITS = 128;
    /** The highest memory cost that is accepted from a file. It is far above the value that this program writes. */
    private static final int MAX_MEMORY_KIB = 1 << 20;

    private static final int MAX_PASSES = 64;
    private static final int MIN_MEMORY_PER_LANE_KIB = 8;

    /** Returns the parameters for a new file. */
    static TokenEncryption with(byte[] salt) {
        return new TokenEncryption(MEMORY_KIB, PASSES, LANES, salt);
    }

    static TokenEncryption read(ByteBuffer in) {
        return new TokenEncryption(in.getInt(), in.getInt(), in.getInt(), bytes(in, SALT_BYTES));
    }

    static byte[] bytes(ByteBuffer in, int count) {
        byte[] bytes = new byte[count];
        in.get(bytes);
        return bytes;
    }

    void write(ByteBuffer out) {
        out.putInt(memoryKib).putInt(passes).putInt(lanes).put(salt);
    }

    /** Returns whether the parameters are within the accepted limits. */
    boolean isWithinLimits() {
        return lanes > 0
                && passes > 0
                && passes <= MAX_PASSES
                && memoryKib <= MAX_MEMORY_KIB
                && memoryKib / lanes >= MIN_MEMORY_PER_LANE_KIB;
    }

    /** Derives the key from the passphrase. This is deliberately slow and uses much memory. */
    SecretKeySpec deriveKey(char[] passphrase) {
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

    static byte[] encrypt(SecretKeySpec key, byte[] nonce, byte[] header, byte[] plain) {
        try {
            return cipher(Cipher.ENCRYPT_MODE, key, nonce, header).doFinal(plain);
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("This Java runtime does not provide AES-GCM.", missing);
        }
    }

    /** Returns the decrypted bytes, or empty if the key is wrong or the data was modified. */
    static Optional<byte[]> decrypt(SecretKeySpec key, byte[] nonce, byte[] header, byte[] sealed) {
        try {
            return Optional.of(cipher(Cipher.DECRYPT_MODE, key, nonce, header).doFinal(sealed));
        } catch (AEADBadTagException other) {
            return Optional.empty();
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("This Java runtime does not provide AES-GCM.", missing);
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
