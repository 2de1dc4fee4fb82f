package io.ticketing.app.operations.recording;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** An append-only file. */
interface Appender extends Closeable {
    /** Appends all of the bytes or, if that fails, none of them. */
    void append(byte[] bytes) throws IOException;

    /** Creates files. Tests replace it to simulate disk failures. */
    @FunctionalInterface
    interface Opener {
        /** Creates a file, which must not exist yet. */
        Appender create(Path path) throws IOException;
    }

    /** Creates a real file, which must not exist yet. */
    static Appender onDisk(Path path) throws IOException {
        return new OnDisk(FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE));
    }

    /** Appends to a real file, and truncates the file again after a partial write. */
    record OnDisk(FileChannel channel) implements Appender {
        @Override
        public void append(byte[] bytes) throws IOException {
            long before = channel.position();
            ByteBuffer rest = ByteBuffer.wrap(bytes);
            try {
                while (rest.hasRemaining()) {
                    var _ = channel.write(rest);
                }
            } catch (IOException full) {
                var _ = channel.truncate(before);
                throw full;
            }
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
