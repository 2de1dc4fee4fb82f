package io.ticketing.file;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.UUID;

/**
 * Writes a file beside its place, flushes it to the disk and moves it there, so that it is whole or as it was before. A write
 * that fails leaves nothing behind. Takes as long as the disk does; on any thread.
 */
public final class WholeFile {
    private static final String PARTIAL = ".partial";
    private static final Set<PosixFilePermission> AS_USUAL = Set.of();

    private WholeFile() {}

    /** Writes a file's bytes, and leaves the stream open. */
    @FunctionalInterface
    public interface Contents {
        void writeTo(OutputStream out) throws IOException;

        /** This text in UTF-8. */
        static Contents of(String text) {
            return out -> out.write(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Who may read a file, where the system knows such a thing. Windows keeps others out of a user's folder by itself. */
    public enum Readers {
        /** Whoever may read what this user writes. */
        AS_USUAL,
        /** This user alone. */
        OWNER
    }

    /** For data that must last through a power cut once this returns. One writer of the file at a time. */
    public static void write(Path file, Contents contents) throws IOException {
        replace(file, beside(file, PARTIAL), AS_USUAL, contents);
        flushDirectory(file.toAbsolutePath().resolveSibling("."));
    }

    /** The same for a text, in UTF-8. */
    public static void write(Path file, String text) throws IOException {
        write(file, Contents.of(text));
    }

    /** For settings: makes the folder, and keeps what was there as {@link #backupOf}. One writer of the file at a time. */
    public static void writeWithBackup(Path file, byte[] bytes, Readers readers) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        Set<PosixFilePermission> permissions =
                readers == Readers.OWNER ? PosixFilePermissions.fromString("rw-------") : AS_USUAL;
        replace(file, beside(file, PARTIAL), permissions, out -> {
            out.write(bytes);
            // A full disk is to show before the old backup is given up.
            out.flush();
            if (Files.exists(file)) {
                Files.copy(
                        file, backupOf(file), StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
            }
        });
    }

    /** Where the file before this one is. */
    public static Path backupOf(Path file) {
        return beside(file, ".backup");
    }

    /**
     * For a file that the user named, such as an export or a report. A link goes on leading to it, it keeps its permissions, and
     * several may write it at once. What cannot be replaced (a pipe, a device, a file in a read-only folder) is written in place.
     *
     * @throws AccessDeniedException if it is read-only
     */
    public static void writeDocument(Path named, Contents contents) throws IOException {
        boolean exists = Files.exists(named);
        if (exists && !Files.isWritable(named)) {
            throw new AccessDeniedException(named.toString());
        }
        if (exists ? !isReplaceable(named) : Files.isSymbolicLink(named)) {
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(named))) {
                contents.writeTo(out);
            }
            return;
        }
        Path file = exists ? named.toRealPath() : named;
        // Nobody else who writes in that folder can know this name.
        Path partial = file.resolveSibling("." + UUID.randomUUID() + PARTIAL);
        replace(
                file,
                partial,
                exists && hasPermissions(file) ? Files.getPosixFilePermissions(file) : AS_USUAL,
                contents);
    }

    /** A standard stream may lead to a regular file, which the process goes on writing. */
    private static boolean isReplaceable(Path file) throws IOException {
        return Files.isRegularFile(file)
                && !file.toString().matches("/dev/(std...|fd/.*)")
                && Files.isWritable(file.toRealPath().resolveSibling("."));
    }

    private static void replace(Path file, Path partial, Set<PosixFilePermission> permissions, Contents contents)
            throws IOException {
        try {
            try (FileChannel channel = FileChannel.open(
                    partial,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.TRUNCATE_EXISTING)) {
                // While there is still nothing in it. Some disks have one set for all files and refuse any change.
                if (!permissions.isEmpty()
                        && hasPermissions(partial)
                        && !permissions.equals(Files.getPosixFilePermissions(partial))) {
                    Files.setPosixFilePermissions(partial, permissions);
                }
                OutputStream out = new BufferedOutputStream(Channels.newOutputStream(channel));
                contents.writeTo(out);
                out.flush();
                // Or a power cut could leave an empty file in the place of a whole one.
                channel.force(true);
            }
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException | RuntimeException failed) {
            try {
                Files.deleteIfExists(partial);
            } catch (IOException stuck) {
                failed.addSuppressed(stuck);
            }
            throw failed;
        }
    }

    private static boolean hasPermissions(Path file) {
        return Files.getFileAttributeView(file, PosixFileAttributeView.class) != null;
    }

    private static Path beside(Path file, String ending) {
        return file.resolveSibling(file.getFileName() + ending);
    }

    /** Makes new names in this directory last through a power cut. */
    public static void flushDirectory(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory)) {
            channel.force(true);
        } catch (AccessDeniedException onWindows) {
            // No directory can be opened there.
        }
    }

    /** Deletes what a process left in this directory that ended while it wrote. */
    public static void tidy(Path directory) throws IOException {
        try (DirectoryStream<Path> partials = Files.newDirectoryStream(directory, "*" + PARTIAL)) {
            for (Path partial : partials) {
                Files.deleteIfExists(partial);
            }
        }
    }
}
