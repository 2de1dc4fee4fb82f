package io.ticketing.lock;

import io.ticketing.protocol.Key;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Keys for the names that frameworks hand in, which may be of any length and have spaces. */
public final class LockNames {
    private static final int READABLE_CHARACTERS = 60;

    private LockNames() {}

    /**
     * The name itself if it is a key; otherwise a readable beginning of it, {@code #} and its SHA-256. The same in all versions, since
     * programs of different versions must exclude each other.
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
