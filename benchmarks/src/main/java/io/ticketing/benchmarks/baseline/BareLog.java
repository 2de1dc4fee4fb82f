package io.ticketing.benchmarks.baseline;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A file that is written in a circle. It never grows, so that a flush has no metadata to store. */
final class BareLog {
    static final int MAX_ENTRY_BYTES = 64 << 10;
    private static final int FILE_BYTES = 8 << 20;
    private static final int PAGE_BYTES = 4 << 10;

    private final FileChannel file;
    private long position;

    BareLog(Path path) throws IOException {
        file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        while (file.size() < FILE_BYTES) {
            file.write(ByteBuffer.allocate(PAGE_BYTES));
        }
        file.force(true);
    }

    /** Returns when the entry is on disk. */
    void append(ByteBuffer entry) throws IOException {
        if (position + entry.remaining() > FILE_BYTES) {
            position = 0;
        }
        while (entry.hasRemaining()) {
            position += file.write(entry, position);
        }
        file.force(false);
    }
}
