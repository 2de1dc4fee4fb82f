package io.ticketing.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Finds the file behind a link. Renaming or deleting a path acts on the link, so code that does either to a user's file
 * asks for the {@link #target} first. The methods block on disk I/O and can be called on any thread.
 */
public final class FileLinks {
    private FileLinks() {}

    /**
     * Returns where a chain of symbolic links ends, even if no file is there yet. Any other path is its own target.
     *
     * @throws IOException if the links form a loop, or the system refuses to follow one
     */
    public static Path target(Path path) throws IOException {
        Path file = path;
        while (Files.isSymbolicLink(file)) {
            Path next = file.resolveSibling(Files.readSymbolicLink(file));
            try {
                // The system must agree. Linux refuses a link that another user has put into /tmp.
                file.getFileSystem().provider().checkAccess(file);
                return file.toRealPath();
            } catch (NoSuchFileException dangling) {
                file = next;
            }
        }
        return file;
    }

    /**
     * Returns the lock file for a file. It lies beside the target, so that all links to the file share it, unless the
     * target is a device or its directory is read-only.
     */
    public static Path lockOf(Path path) throws IOException {
        Path target = target(path);
        boolean isDevice = Files.exists(path) && !Files.isRegularFile(path);
        Path file = (isDevice || !Files.isWritable(target.resolveSibling(".")) ? path : target).toAbsolutePath();
        return file.resolveSibling(file.getFileName() + ".lock");
    }

    /** Returns whether the path is a symbolic link, or one of several names of a file. */
    public static boolean isLinked(Path path) {
        return Files.isSymbolicLink(path) || hasHardLinks(path);
    }

    /** Windows does not report hard links. */
    static boolean hasHardLinks(Path file) {
        try {
            return (Integer) Files.getAttribute(file, "unix:nlink") > 1;
        } catch (IOException | UnsupportedOperationException | IllegalArgumentException unknown) {
            return false;
        }
    }
}
