package io.ticketing.app.cli;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;

/** Writes what an encoding lacks as the escapes of keys, since question marks would make two keys look alike. Any thread. */
public final class EscapingWriter extends Writer {
    /** As much as a pipe holds: each write wakes its reader. */
    private static final int BUFFER_BYTES = 65_536;

    private final Writer out;
    private final Charset charset;

    /** Onto this stream, which it closes with itself. */
    public EscapingWriter(OutputStream to, Charset charset) {
        this.out = new OutputStreamWriter(new BufferedOutputStream(to, BUFFER_BYTES), charset);
        this.charset = charset;
    }

    /** The text as this encoding can carry it. */
    static String escaped(String text, Charset charset) {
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
