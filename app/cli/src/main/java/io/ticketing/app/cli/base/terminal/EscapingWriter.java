package io.ticketing.app.cli.base.terminal;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;

/**
 * A writer that replaces characters missing from its encoding with the escape sequences used for keys. Question marks
 * would make different keys look the same. This class is thread-safe.
 */
public final class EscapingWriter extends Writer {
    /** The buffer is as large as a pipe's, because each write wakes the reading process. */
    private static final int BUFFER_BYTES = 65_536;

    private final Writer out;
    private final Charset charset;

    /** Creates a writer for this stream. Closing the writer closes the stream. */
    public EscapingWriter(OutputStream to, Charset charset) {
        this.out = new OutputStreamWriter(new BufferedOutputStream(to, BUFFER_BYTES), charset);
        this.charset = charset;
    }

    /** Returns the text with an escape sequence for each character that the charset cannot encode. */
    public static String escaped(String text, Charset charset) {
        if (charset.equals(StandardCharsets.UTF_8)) {
            return text;
        }
        CharsetEncoder encoder = charset.newEncoder();
        return text.codePoints()
                .mapToObj(codePoint -> encoder.canEncode(Character.toString(codePoint))
                        ? Character.toString(codePoint)
                        : String.format("\\u{%X}", codePoint))
                .collect(Collectors.joining());
    }

    @Override
    public void write(char[] letters, int from, int length) throws IOException {
        write(new String(letters, from, length), 0, length);
    }

    @Override
    public void write(String text, int from, int length) throws IOException {
        out.write(escaped(text.substring(from, from + length), charset));
    }

    @Override
    public void flush() throws IOException {
        out.flush();
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
