package io.ticketing.protocol;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The secret with which clients authenticate. {@link #toString} shows only whether there is a token, and never the
 * token itself. This class is immutable.
 */
public final class ClientToken {
    /** The empty token, which means no authentication. Use it only for listeners on loopback. */
    public static final ClientToken NONE = new ClientToken(new byte[0]);

    private final byte[] utf8;

    private ClientToken(byte[] utf8) {
        this.utf8 = utf8;
    }

    /** Returns the token with this text. An empty text gives {@link #NONE}. */
    public static ClientToken of(String text) {
        return text.isEmpty() ? NONE : new ClientToken(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns whether this is the empty token. */
    public boolean isNone() {
        return utf8.length == 0;
    }

    /** Returns a copy of the token's UTF-8 bytes, from which the handshake computes its digest. */
    public byte[] bytes() {
        return utf8.clone();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ClientToken token && MessageDigest.isEqual(utf8, token.utf8);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(utf8);
    }

    @Override
    public String toString() {
        return isNone() ? "no client token" : "a client token";
    }
}
