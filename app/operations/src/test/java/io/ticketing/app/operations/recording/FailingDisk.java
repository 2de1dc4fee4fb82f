package io.ticketing.app.operations.recording;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/** Writes real files, but fails as if the disk were full whenever the test sets {@code isFull}. */
final class FailingDisk implements Appender.Opener {
    boolean isFull;
    final Set<Appender> open = new HashSet<>();
    Predicate<Path> fullFor = _ -> isFull;

    @Override
    public Appender create(Path path) throws IOException {
        Appender disk = Appender.onDisk(path);
        Appender failing = new Appender() {
            @Override
            public void append(byte[] bytes) throws IOException {
                if (fullFor.test(path)) {
                    throw new IOException("No space left on device");
                }
                disk.append(bytes);
            }

            @Override
            public boolean isIntact() throws IOException {
                return disk.isIntact();
            }

            @Override
            public void clearPath() throws IOException {
                disk.clearPath();
            }

            @Override
            public void close() throws IOException {
                disk.close();
                open.remove(this);
            }
        };
        open.add(failing);
        return failing;
    }
}
