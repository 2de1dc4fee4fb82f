package io.ticketing.secret;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;

/**
 * The ways in which one token can end. A token that travels from a file into a variable keeps the file's line break, so
 * a server accepts all of them. Clients send their token unchanged, because other servers compare it exactly.
 */
public enum FinalLineBreak {
    /** The token has no line break. */
    NONE(""),
    /** The token ends like a line on Unix. */
    LF("\n"),
    /** The token ends like a line on Windows. */
    CRLF("\r\n"),
    /** The token is from a Windows file, and a shell has removed only the LF. */
    CR("\r");

    private final String text;

    FinalLineBreak(String text) {
        this.text = text;
    }

    /**
     * Returns the token with this ending instead of its own. A token that has nothing before its ending is returned
     * unchanged, because the empty token means that there is no authentication.
     */
    public byte[] applyTo(byte[] token) {
        int length = lengthWithoutEnding(token);
        if (length == 0) {
            return token;
        }
        byte[] result = Arrays.copyOf(token, length + text.length());
        System.arraycopy(text.getBytes(StandardCharsets.US_ASCII), 0, result, length, text.length());
        return result;
    }

    /** Returns whether two tokens are equal apart from their endings. The comparison takes constant time. */
    public static boolean isSameToken(byte[] one, byte[] other) {
        return MessageDigest.isEqual(NONE.applyTo(one), NONE.applyTo(other));
    }

    private static int lengthWithoutEnding(byte[] token) {
        int length = token.length;
        if (length > 0 && token[length - 1] == '\n') {
            length--;
        }
        return length > 0 && token[length - 1] == '\r' ? length - 1 : length;
    }
}
