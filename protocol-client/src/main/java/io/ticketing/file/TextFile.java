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
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads text files as editors and shells save them: in UTF-8, UTF-16 or UTF-32, with or without a byte order mark, and
 * with any line endings. The result has no byte order mark and uses {@code \n}. Other encodings are refused, because a
 * wrong guess would silently change a key or a token. This class is thread-safe.
 */
public final class TextFile {
    private static final int KIBIBYTE = 1_024;

    /** Matches byte order marks at the start of any line, because files may have been concatenated. */
    private static final Pattern BYTE_ORDER_MARKS = Pattern.compile("(?md)^\\x{FEFF}+");

    /** The Ctrl-Z character that the Windows command {@code copy} appends when it concatenates files. */
    private static final String END_OF_FILE = "\032";

    /** UTF-32 is tested first, because its first bytes also look like UTF-16. */
    private static final List<Charset> WIDE = List.of(
            Charset.forName("UTF-32LE"),
            Charset.forName("UTF-32BE"),
            StandardCharsets.UTF_16LE,
            StandardCharsets.UTF_16BE);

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
        Charset charset =
                WIDE.stream().filter(wide -> beginsAs(wide, bytes)).findFirst().orElse(StandardCharsets.UTF_8);
        CharBuffer decoded = CharBuffer.allocate(bytes.length);
        boolean isBroken = charset.newDecoder()
                .decode(ByteBuffer.wrap(bytes), decoded, true)
                .isError();
        String text = decoded.flip().toString().replace("\r\n", "\n").replace('\r', '\n');
        if (isBroken) {
            long line = 1 + text.chars().filter(character -> character == '\n').count();
            throw new UnreadableText(name -> Problem.of("text.encoding", name, line));
        }
        String content = text.endsWith(END_OF_FILE) ? text.substring(0, text.length() - 1) : text;
        return BYTE_ORDER_MARKS.matcher(content).replaceAll("");
    }

    /**
     * Returns whether the bytes start with a byte order mark or an ASCII character in this encoding. No UTF-8 text
     * starts with such bytes.
     */
    private static boolean beginsAs(Charset wide, byte[] bytes) {
        byte[] mark = "\uFEFF".getBytes(wide);
        if (bytes.length < mark.length) {
            return false;
        }
        byte[] first = Arrays.copyOf(bytes, mark.length);
        return Arrays.equals(first, mark) || new String(first, wide).matches("[\\s!-~]");
    }
}
