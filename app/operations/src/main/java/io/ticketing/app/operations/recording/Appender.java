package io.ticketing.app.operations.recording;

import io.ticketing.file.FileIdentity;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** An append-only file. */
interface Appender extends Closeable {
    /** Appends all of the bytes or, if that fails, none of them. */
    void append(byte[] bytes) throws IOException;

    /** Returns whether the file is still at its path, with everything that was appended. */
    boolean isIntact() throws IOException;

    /** Deletes what is at the path if it is empty or the rest of this file, as log rotation leaves it. */
    void clearPath() throws IOException;

    /** Creates files. Tests replace it to simulate disk failures. */
    @FunctionalInterface
    interface Opener {
        /** Creates a file, which must not exist yet. */
        Appender create(Path path) throws IOException;
    }

    /** Creates a real file, which must not exist yet. */
    static Appender onDisk(Path path) throws IOException {
        FileChannel channel = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.APPEND);
        try {
            return new OnDisk(channel, FileIdentity.of(path));
        } catch (IOException gone) {
            channel.close();
            throw gone;
        }
    }

    /** Appends to a real file, and truncates the file again after a partial write. */
    final class OnDisk implements Appender {
        private final FileChannel channel;
        private final FileIdentity identity;
        private long appendedBytes;

        private OnDisk(FileChannel channel, FileIdentity identity) {
            this.channel = channel;
            this.identity = identity;
        }

        @Override
        public void append(byte[] bytes) throws IOException {
            long before = channel.size();
            ByteBuffer rest = ByteBuffer.wrap(bytes);
            try {
                while (rest.hasRemaining()) {
                    var _ = channel.write(rest);
                }
            } catch (IOException full) {
                var _ = channel.truncate(before);
                throw full;
            }
            appendedBytes += bytes.length;
        }

        @Override
        public boolean isIntact() throws IOException {
            return identity.isInPlace() && Files.size(identity.path()) >= appendedBytes;
        }

        @Override
        public void clearPath() throws IOException {
            Path path = identity.path();
            boolean isEmpty = Files.isRegularFile(path) && Files.size(path) == 0;
            if (isEmpty || (identity.isInPlace() && Files.size(path) == channel.size())) {
                Files.delete(path);
            }
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
