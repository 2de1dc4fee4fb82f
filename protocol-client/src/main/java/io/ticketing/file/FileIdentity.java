package io.ticketing.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which file or directory was at a path. A process can go on writing to an open file that was deleted, moved
 * or replaced, without any error, so whoever keeps a file open asks {@link #isInPlace} before relying on it.
 *
 * <p>The system may reuse the identity of a file that nobody has open. Windows reports no identity, so a replacement
 * goes unnoticed there. This class is immutable.
 */
public final class FileIdentity {
    private final Path path;
    private final @Nullable Object key;

    private FileIdentity(Path path, @Nullable Object key) {
        this.path = path;
        this.key = key;
    }

    /** Returns the identity of what is at this path now. */
    public static FileIdentity of(Path path) throws IOException {
        return new FileIdentity(path, keyOf(path));
    }

    public Path path() {
        return path;
    }

    /**
     * Returns whether the path still leads to the same file. This takes one system call.
     *
     * @throws IOException if the system cannot tell, for example for lack of permission
     */
    public boolean isInPlace() throws IOException {
        try {
            return Objects.equals(key, keyOf(path));
        } catch (NoSuchFileException gone) {
            return false;
        }
    }

    private static @Nullable Object keyOf(Path path) throws IOException {
        return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
    }
}
