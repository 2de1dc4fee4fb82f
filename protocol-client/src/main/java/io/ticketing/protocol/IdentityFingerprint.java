package io.ticketing.protocol;

import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The 32 bytes that identify a cluster in the handshake of wire protocol 0.4. All nodes and clients of the cluster are
 * configured with the same value, which is not a secret. This class is immutable. See {@code docs/wire.md}.
 */
public final class IdentityFingerprint {
    /** The name of the environment variable that holds the fingerprint. */
    public static final String VARIABLE = "TICKETING_IDENTITY_FINGERPRINT";

    private static final Pattern HEX = Pattern.compile("[0-9a-f]{64}");

    private final byte[] bytes;

    private IdentityFingerprint(byte[] bytes) {
        this.bytes = bytes;
    }

    /**
     * Parses a fingerprint.
     *
     * @throws IllegalArgumentException with a message for the user, if the text is not 64 lower-case hex digits
     */
    public static IdentityFingerprint parse(String text) {
        if (!HEX.matcher(text).matches()) {
            throw new IllegalArgumentException(
                    "An identity fingerprint must be 64 hex digits in lower case, the same as on the cluster's nodes, but is \""
                            + KeyText.escaped(text) + "\".");
        }
        return new IdentityFingerprint(HexFormat.of().parseHex(text));
    }

    /**
     * Parses the value of {@link #VARIABLE}. Returns empty if the value is null or blank.
     *
     * @throws IllegalArgumentException if {@link #parse} rejects the value
     */
    public static Optional<IdentityFingerprint> ofVariable(@Nullable String value) {
        return Optional.ofNullable(value)
                .map(String::strip)
                .filter(text -> !text.isEmpty())
                .map(IdentityFingerprint::parse);
    }

    /** Returns a copy of the 32 bytes. */
    public byte[] bytes() {
        return bytes.clone();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof IdentityFingerprint fingerprint && MessageDigest.isEqual(bytes, fingerprint.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    /** Returns the fingerprint as 64 hex digits. */
    @Override
    public String toString() {
        return HexFormat.of().formatHex(bytes);
    }
}
