package io.ticketing.app.recording;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A file that only grows. */
interface Appender extends Closeable {
    /** Adds all of the bytes, or none. */
    void append(byte[] bytes) throws IOException;

    /** Opens a new file. */
    @FunctionalInterface
    interface Opener {
        /** The file must not be there yet. */
        Appender create(Path path) throws IOException;
    }

    /** On the disk. */
    static Appender onDisk(Path path) throws IOException {
        return new OnDisk(FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE));
    }

    /** On the disk. */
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
