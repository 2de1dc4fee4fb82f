package io.ticketing.server.replica;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** A stream of any length as a buffer that moves along it, with the checksum of all that was taken from it. One thread. */
final class CheckedWindow {
    /** More than any holder takes, even one that claims 255 keys of 255 bytes. */
    private static final int AHEAD_BYTES = 1 << 16;

    private final InputStream source;
    private final ByteBuffer window = ByteBuffer.allocate(4 * AHEAD_BYTES).limit(0);
    private final CRC32C checksum = new CRC32C();
    private int checkedBytes;
    private boolean hasEnded;

    CheckedWindow(InputStream source) {
        this.source = source;
    }

    /** To be read from its position on: the next 64 KiB, or all that is left. */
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

    /** Takes eight bytes, and says whether they are the checksum of all before them. */
    boolean checksumFollows() throws IOException {
        ByteBuffer next = ahead();
        check();
        return next.getLong() == checksum.getValue();
    }

    /** Passes over the rest, and says whether its last eight bytes are the checksum of all before them. */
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
