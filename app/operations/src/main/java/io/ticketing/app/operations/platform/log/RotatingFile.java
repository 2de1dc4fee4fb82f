package io.ticketing.app.operations.platform.log;

import io.ticketing.file.FileLinks;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * Appends to a file, and begins a new one when it is full. It opens the file by its name for each write and reads no
 * clock. Logback's rolling file would go on writing to a file that was deleted or moved, and would stop rotating when
 * the clock is set back. This class is not thread-safe.
 */
final class RotatingFile extends OutputStream {
    static final int FULL_BYTES = 1 << 20;
    private static final int KEPT = 3;

    private final Path folder;
    private final String name;

    RotatingFile(Path folder, String name) {
        this.folder = folder;
        this.name = name;
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        Files.createDirectories(folder);
        if (Files.exists(file(0)) && Files.size(file(0)) >= FULL_BYTES) {
            rotate();
        }
        try (OutputStream out = Files.newOutputStream(file(0), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            out.write(bytes, from, length);
        }
    }

    /** Moves only the files up to the first gap, so that a rotation that fails again and again deletes one file at most. */
    private void rotate() throws IOException {
        int free = 1;
        while (free < KEPT && Files.exists(file(free))) {
            free++;
        }
        for (int age = free; age > 0; age--) {
            Files.move(
                    FileLinks.target(file(age - 1)), FileLinks.target(file(age)), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private Path file(int age) {
        return folder.resolve(age == 0 ? name : name + "." + age);
    }
}
