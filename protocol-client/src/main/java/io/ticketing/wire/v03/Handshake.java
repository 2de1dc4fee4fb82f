package io.ticketing.wire.v03;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;

/** Parses and computes the lines of the wire protocol 0.3 handshake. It does no I/O. See {@code docs/wire.md}. */
public final class Handshake {
    private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();
    private static final Pattern OUR_GREETING = Pattern.compile("TICKETING [0-9a-f]{32}");

    private Handshake() {}

    /**
     * Extracts the nonce from the server's handshake line.
     *
     * @param line the line without its LF
     * @return all bytes after the first space, or empty if the line has no space and so is not a handshake
     */
    public static Optional<byte[]> nonceOf(byte[] line) {
        for (int i = 0; i < line.length; i++) {
            if (line[i] == ' ') {
                return Optional.of(Arrays.copyOfRange(line, i + 1, line.length));
            }
        }
        return Optional.empty();
    }

    /**
     * Returns whether the server's line, without its LF, has the exact form that all versions of our server send. Only
     * those servers are known to accept a lone LF from a client.
     */
    public static boolean isOfOurServer(byte[] line) {
        return OUR_GREETING
                .matcher(new String(line, StandardCharsets.ISO_8859_1))
                .matches();
    }

    /** Returns the client's answer without its LF: the SHA-256 hash of the token and the nonce, in base64url. */
    public static String answer(byte[] clientToken, byte[] nonce) {
        MessageDigest digest = sha256();
        digest.update(clientToken);
        return BASE64.encodeToString(digest.digest(nonce));
    }

    /** Returns whether a client's answer is correct. The comparison takes constant time. */
    public static boolean isRight(byte[] answer, byte[] clientToken, byte[] nonce) {
        return MessageDigest.isEqual(answer, answer(clientToken, nonce).getBytes(StandardCharsets.US_ASCII));
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("Every Java runtime has SHA-256.", impossible);
        }
    }
}
