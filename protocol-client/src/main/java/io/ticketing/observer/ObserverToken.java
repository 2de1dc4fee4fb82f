package io.ticketing.observer;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The secret that a program needs to watch a server through its observer port. It is separate from the client token,
 * and {@link #toString} never reveals it. This class is immutable.
 */
public final class ObserverToken {
    /** The empty token, which means no authentication. */
    public static final ObserverToken NONE = new ObserverToken(new byte[0]);

    private final byte[] bytes;

    private ObserverToken(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Returns the token with this text, encoded as UTF-8. An empty text gives {@link #NONE}. */
    public static ObserverToken of(String text) {
        return text.isEmpty() ? NONE : new ObserverToken(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns whether this is the empty token. */
    public boolean isNone() {
        return bytes.length == 0;
    }

    /** Returns a copy of the token's bytes. */
    public byte[] bytes() {
        return bytes.clone();
    }

    /** Returns whether the bytes equal the token. The comparison takes constant time. */
    public boolean matches(byte[] shown) {
        return MessageDigest.isEqual(bytes, shown);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ObserverToken token && matches(token.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return isNone() ? "no observer token" : "an observer token";
    }
}
