package io.ticketing.lock;

import io.ticketing.protocol.Key;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Converts the lock names of frameworks, which may have any length and contain spaces, to valid keys. */
public final class LockNames {
    private static final int READABLE_CHARACTERS = 60;

    private LockNames() {}

    /**
     * Returns the name itself if it is a valid key. Otherwise it returns a readable prefix of the name, {@code #}, and
     * the name's SHA-256 hash. This mapping never changes, because programs with different versions of the library must
     * exclude each other.
     */
    public static String toKey(String name) {
        if (Key.problemOf(name).isEmpty()) {
            return name;
        }
        String beginning =
                name.substring(0, Math.min(name.length(), READABLE_CHARACTERS)).replaceAll("[^!-~]", "_");
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(name.getBytes(StandardCharsets.UTF_8));
            return beginning + "#" + HexFormat.of().formatHex(digest);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("Every Java runtime has SHA-256.", impossible);
        }
    }
}
