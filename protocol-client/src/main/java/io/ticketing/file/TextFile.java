package io.ticketing.file;

import io.ticketing.problem.Problem;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a user's text file, which is in UTF-8, or in UTF-16 with a byte order mark. The result has no byte order mark
 * and uses {@code \n}. Other bytes are refused, because a wrong guess would silently change a key or a token. This
 * class is thread-safe.
 */
public final class TextFile {
    private static final int KIBIBYTE = 1_024;

    /** Matches byte order marks at the start of any line, because files may have been concatenated. */
    private static final Pattern BYTE_ORDER_MARKS = Pattern.compile("(?md)^\\x{FEFF}+");

    /** UTF-16 without a byte order mark can be valid UTF-8 with zeros, and Windows' {@code copy} can append a Ctrl-Z. */
    private static final Pattern NO_TEXT = Pattern.compile("[\\x00\\x1A]");

    private TextFile() {}

    /**
     * Reads the text of a file, a pipe or a device.
     *
     * @param maxBytes the size limit, which must be below {@link Integer#MAX_VALUE}; a longer file is refused without
     *     being read to its end
     * @throws UnreadableText if the file is missing, not readable, too long or not text
     */
    public static String read(Path file, int maxBytes) throws UnreadableText {
        return decode(bytes(file, maxBytes));
    }

    /**
     * Reads the bytes that {@link #read} would decode.
     *
     * @throws UnreadableText if the file is missing, not readable or too long
     */
    public static byte[] bytes(Path file, int maxBytes) throws UnreadableText {
        byte[] bytes = firstBytes(file, maxBytes + 1);
        if (bytes.length > maxBytes) {
            throw new UnreadableText(name -> Problem.of("text.big", name, size(maxBytes)));
        }
        return bytes;
    }

    private static byte[] firstBytes(Path file, int count) throws UnreadableText {
        if (Files.isDirectory(file)) {
            throw new UnreadableText(name -> Problem.of("text.folder", name));
        }
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(count);
        } catch (NoSuchFileException expected) {
            throw new UnreadableText(name -> Problem.of("text.missing", name));
        } catch (AccessDeniedException expected) {
            throw new UnreadableText(name -> Problem.of("text.forbidden", name));
        } catch (IOException failure) {
            throw new UnreadableText(name -> Problem.of("text.unreadable", name, Problem.from(failure)));
        }
    }

    private static String size(int bytes) {
        if (bytes % (KIBIBYTE * KIBIBYTE) == 0) {
            return bytes / (KIBIBYTE * KIBIBYTE) + " MiB";
        }
        return bytes % KIBIBYTE == 0 ? bytes / KIBIBYTE + " KiB" : bytes + " bytes";
    }

    /**
     * Decodes the bytes of a text file.
     *
     * @throws UnreadableText if the bytes are not valid text; the message gives the line number
     */
    public static String decode(byte[] bytes) throws UnreadableText {
        CharBuffer decoded = CharBuffer.allocate(bytes.length);
        boolean isBroken = charsetOf(bytes)
                .newDecoder()
                .decode(ByteBuffer.wrap(bytes), decoded, true)
                .isError();
        String text = decoded.flip().toString().replace("\r\n", "\n").replace('\r', '\n');
        Matcher control = NO_TEXT.matcher(text);
        boolean hasControl = control.find();
        if (isBroken || hasControl) {
            String valid = hasControl ? text.substring(0, control.start()) : text;
            long line = 1 + valid.chars().filter(character -> character == '\n').count();
            boolean isControlZ = hasControl && !control.group().equals("\0");
            throw new UnreadableText(name -> isControlZ && !isBroken
                    ? Problem.of("text.control", name, line)
                    : Problem.of("text.encoding", name, line));
        }
        return BYTE_ORDER_MARKS.matcher(text).replaceAll("");
    }

    /** Returns UTF-16 if the bytes start with its byte order mark, from which that charset takes the order, or else UTF-8. */
    private static Charset charsetOf(byte[] bytes) {
        int start = bytes.length < 2 ? 0 : ByteBuffer.wrap(bytes).getChar();
        return start == 0xFEFF || start == 0xFFFE ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
    }
}
