package io.ticketing.server.history;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;

/**
 * Keeps what is in the {@code --history} directory to one server and its user. The files contain data that the observer
 * token protects, and an existing directory may be readable by everyone.
 */
public final class PrivateFiles {
    private PrivateFiles() {}

    /** Returns the attribute that gives a new file these POSIX permissions, or none on other file systems. */
    public static FileAttribute<?>[] permissions(Path path, String permissions) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }

    /** Creates the directory and its parents, unless it exists. */
    public static void createDirectory(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            Files.createDirectories(path, permissions(path, "rwx------"));
        }
    }

    /** Does the same, but never makes the server's data directory anew, which would hide that it was moved or deleted. */
    public static void createDirectory(Path path, Optional<Path> dataDirectory) throws IOException {
        if (dataDirectory.filter(path::startsWith).filter(Files::notExists).isPresent()) {
            throw new IOException("the data directory is gone");
        }
        createDirectory(path);
    }

    /** Locks the file until the channel is closed, or throws if another server has locked it. */
    public static void lock(FileChannel channel) throws IOException {
        if (!tryLock(channel)) {
            throw new IOException("another server uses it; give each server its own --history directory");
        }
    }

    private static boolean tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException inThisProcess) {
            return false;
        }
    }
}
