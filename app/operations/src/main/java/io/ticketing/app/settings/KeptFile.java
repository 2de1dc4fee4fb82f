package io.ticketing.app.settings;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Writes a file beside its place and moves it there, so that it is whole or as before; the file before it is kept as a
 * backup.
 */
public final class KeptFile {
    private static final int LOCK_TRIES = 500;
    private static final long LOCK_PAUSE_MILLIS = 20;

    private KeptFile() {}

    /** Reads a file and writes it again. */
    @FunctionalInterface
    public interface Update<T> {
        T run() throws IOException;
    }

    /**
     * Runs an update while no other program or thread runs one of this file. Not to be nested. Synchronized, because the system's
     * lock belongs to the whole process.
     *
     * @throws IOException that of the update, or if another program does not finish its own within some 10 s
     */
    public static synchronized <T> T locked(Path path, Update<T> update) throws IOException {
        Files.createDirectories(path.toAbsolutePath().getParent());
        Path lock = path.resolveSibling(path.getFileName() + ".lock");
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            for (int tries = 0; !tryLock(channel); tries++) {
                if (tries == LOCK_TRIES) {
                    throw new IOException("another console keeps it locked");
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LOCK_PAUSE_MILLIS));
            }
            return update.run();
        }
    }

    private static boolean tryLock(FileChannel channel) {
        try {
            return channel.tryLock() != null;
        } catch (IOException _) {
            // Some network folders have no locks; never to save there would be worse than to collide once.
            return true;
        }
    }

    /** Who may read the file, where the system knows such a thing. */
    public enum Readers {
        /** Whoever may read what this user writes. */
        AS_USUAL,
        /** This user alone. */
        OWNER
    }

    /** Where the file before this one is. */
    public static Path backupOf(Path path) {
        return path.resolveSibling(path.getFileName() + ".backup");
    }

    /** Replaces the file, and makes its folder if there is none; fails with the old one still whole. */
    public static void write(Path path, byte[] bytes, Readers readers) throws IOException {
        Path fresh = path.resolveSibling(path.getFileName() + ".new");
        try {
            Files.createDirectories(path.toAbsolutePath().getParent());
            writeThrough(fresh, bytes, readers);
            keepBackup(path);
            Files.move(fresh, path, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException failed) {
            removeQuietly(fresh);
            throw failed;
        }
    }

    /** On the disk before the move, or a power cut could leave an empty file in the place of a whole one. */
    private static void writeThrough(Path file, byte[] bytes, Readers readers) throws IOException {
        try (FileChannel channel = FileChannel.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            if (readers == Readers.OWNER) {
                closeToOthers(file);
            }
            ByteBuffer rest = ByteBuffer.wrap(bytes);
            while (rest.hasRemaining()) {
                channel.write(rest);
            }
            channel.force(true);
        }
    }

    /** While there is still nothing in it. Windows keeps others out of a user's folder by itself. */
    private static void closeToOthers(Path file) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
        if (view != null) {
            view.setPermissions(PosixFilePermissions.fromString("rw-------"));
        }
    }

    private static void keepBackup(Path path) throws IOException {
        if (Files.exists(path)) {
            Files.copy(path, backupOf(path), StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    /** Half a file is of no use, and on a full disk in the way. */
    private static void removeQuietly(Path fresh) {
        try {
            Files.deleteIfExists(fresh);
        } catch (IOException stuck) {
            // The failure to write is told already; the next write goes over what is left.
        }
    }
}
