package io.ticketing.protocol;

import io.ticketing.problem.InvalidValue;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The name of a lock: 1 to 128 bytes of UTF-8 without space, LF or CR. All other characters are allowed, including
 * control characters. Keys are compared and sorted by their bytes, so "é" in two Unicode normal forms gives two
 * different keys. This class is immutable. See {@code docs/wire.md}.
 */
public final class Key implements Comparable<Key> {
    /** The maximum length of a key, in bytes of UTF-8. */
    public static final int MAX_BYTES = 128;

    private final byte[] bytes;
    private final int hash;

    private Key(byte[] bytes) {
        this.bytes = bytes;
        this.hash = Arrays.hashCode(bytes);
    }

    /**
     * Returns the key with this text.
     *
     * @throws IllegalArgumentException with the reason, if the text is not a valid key
     */
    public static Key of(String text) {
        // Encoding would turn an unpaired surrogate into "?", which names another lock.
        if (text.codePoints().anyMatch(codePoint -> Character.getType(codePoint) == Character.SURROGATE)) {
            throw new InvalidValue(KeyProblem.NOT_UTF8.problem());
        }
        return ofBytes(text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Returns the key with a copy of these bytes.
     *
     * @throws IllegalArgumentException with the reason, if the bytes are not a valid key
     */
    public static Key ofBytes(byte[] utf8) {
        problemOf(utf8).ifPresent(problem -> {
            throw new InvalidValue(problem.problem());
        });
        return new Key(utf8.clone());
    }

    /**
     * Returns a key that uses the array without copying it, or null if the bytes are not a valid key. The caller must
     * not use the array afterwards.
     */
    public static @Nullable Key adopt(byte[] utf8) {
        return problemOf(utf8).isPresent() ? null : new Key(utf8);
    }

    /** Returns why these bytes are not a valid key, or empty if they are valid. */
    public static Optional<KeyProblem> problemOf(byte[] utf8) {
        if (utf8.length == 0) {
            return Optional.of(KeyProblem.EMPTY);
        }
        if (utf8.length > MAX_BYTES) {
            return Optional.of(KeyProblem.TOO_LONG);
        }
        return problemOfContent(utf8);
    }

    /**
     * Returns why this text is not a valid key, or empty if it is valid. Text with unpaired surrogates is not valid
     * UTF-8.
     */
    public static Optional<KeyProblem> problemOf(String text) {
        if (!StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
            return Optional.of(KeyProblem.NOT_UTF8);
        }
        return problemOf(text.getBytes(StandardCharsets.UTF_8));
    }

    private static Optional<KeyProblem> problemOfContent(byte[] utf8) {
        boolean ascii = true;
        for (byte b : utf8) {
            if (b == ' ') {
                return Optional.of(KeyProblem.SPACE);
            }
            if (b == '\n' || b == '\r') {
                return Optional.of(KeyProblem.LINE_BREAK);
            }
            ascii &= b >= 0;
        }
        return ascii || isUtf8(utf8) ? Optional.empty() : Optional.of(KeyProblem.NOT_UTF8);
    }

    private static boolean isUtf8(byte[] bytes) {
        try {
            StandardCharsets.UTF_8
                    .newDecoder()
                    .onMalformedInput(CodingErrorAction.REPORT)
                    .decode(ByteBuffer.wrap(bytes));
            return true;
        } catch (CharacterCodingException notUtf8) {
            return false;
        }
    }

    /** Returns a copy of the key's bytes, as they are sent on the wire. */
    public byte[] bytes() {
        return bytes.clone();
    }

    /** Passes the key's bytes to the writer without copying them. The writer must neither keep nor change the array. */
    public void writeTo(Consumer<byte[]> writer) {
        writer.accept(bytes);
    }

    /** Returns the length in bytes, from 1 to 128. */
    public int length() {
        return bytes.length;
    }

    /** Returns the byte at this index, which must be from 0 to {@code length() - 1}. */
    public byte byteAt(int index) {
        return bytes[index];
    }

    /** Returns the exact text of the key, without escapes. Use {@link KeyText#escaped} to display a key. */
    public String text() {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** Compares the keys as unsigned bytes, which is the order of key sets on the wire. */
    @Override
    public int compareTo(Key other) {
        return Arrays.compareUnsigned(bytes, other.bytes);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Key key && hash == key.hash && Arrays.equals(bytes, key.bytes);
    }

    @Override
    public int hashCode() {
        return hash;
    }

    @Override
    public String toString() {
        return KeyText.escaped(this);
    }
}
