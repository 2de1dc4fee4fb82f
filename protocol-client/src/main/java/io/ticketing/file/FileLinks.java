package io.ticketing.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.HashSet;
import java.util.Set;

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

    /**
     * Opens the {@linkplain #lockOf lock file} for writing. A new one gets the permissions and the owners of the file that
     * it guards, so that everyone who shares that file can lock it.
     */
    public static FileChannel openLockOf(Path path) throws IOException {
        Path lock = lockOf(path);
        try {
            Files.createFile(lock);
            shareLike(path, lock);
        } catch (FileAlreadyExistsException earlier) {
            // It has been shared by whoever created it.
        }
        return FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    private static void shareLike(Path guarded, Path lock) {
        PosixFileAttributeView view =
                Files.getFileAttributeView(lock, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        try {
            if (view != null && Files.isRegularFile(guarded)) {
                Set<PosixFilePermission> permissions = new HashSet<>(Files.getPosixFilePermissions(guarded));
                permissions.add(PosixFilePermission.OWNER_WRITE);
                view.setPermissions(permissions);
                copyOwners(guarded, lock);
            }
        } catch (IOException fixedPermissions) {
            // The lock still works for this user.
        }
    }

    /** Without this, a team would lose access to a file that it shares through its group. */
    static void copyOwners(Path from, Path to) {
        PosixFileAttributeView view =
                Files.getFileAttributeView(to, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        try {
            if (view != null && Files.exists(from)) {
                PosixFileAttributes old = Files.readAttributes(from, PosixFileAttributes.class);
                view.setGroup(old.group());
                view.setOwner(old.owner());
            }
        } catch (IOException notPermitted) {
            // Only root may give a file away. It then belongs to the user who has written it.
        }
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
