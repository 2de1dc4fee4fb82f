package io.ticketing.server.replica;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Reads a stream of any length through a sliding buffer, and computes the checksum of the consumed bytes. This class is
 * not thread-safe.
 */
final class ChecksumReader {
    /**
     * The number of bytes to buffer ahead. It is far more than any intact holder needs.
     */
    private static final int AHEAD_BYTES = 1 << 16;

    private final InputStream source;
    private final ByteBuffer window = ByteBuffer.allocate(4 * AHEAD_BYTES).limit(0);
    private final CRC32C checksum = new CRC32C();
    private int checkedBytes;
    private boolean hasEnded;

    ChecksumReader(InputStream source) {
        this.source = source;
    }

    /** Returns the buffer, filled with at least the next 64 KiB or else the rest of the stream. */
    ByteBuffer ahead() throws IOException {
        if (!hasEnded && window.remaining() < AHEAD_BYTES) {
            check();
            window.compact();
            int read = source.readNBytes(window.array(), window.position(), window.remaining());
            hasEnded = read < window.remaining();
            window.limit(window.position() + read).rewind();
            checkedBytes = 0;
        }
        return window;
    }

    /** Consumes eight bytes and returns whether they are the checksum of all earlier bytes. */
    boolean checksumFollows() throws IOException {
        ByteBuffer next = ahead();
        check();
        return next.getLong() == checksum.getValue();
    }

    /**
     * Skips to the end of the stream and returns whether its last eight bytes are the checksum of all earlier bytes.
     */
    boolean endsInChecksum() throws IOException {
        while (ahead().remaining() > Long.BYTES) {
            window.position(window.limit() - Long.BYTES);
        }
        return window.remaining() == Long.BYTES && checksumFollows();
    }

    private void check() {
        checksum.update(window.array(), checkedBytes, window.position() - checkedBytes);
        checkedBytes = window.position();
    }
}
