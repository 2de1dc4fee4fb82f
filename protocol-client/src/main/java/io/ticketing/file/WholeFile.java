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
import java.util.Collections;
import java.util.Set;
import java.util.UUID;

/**
 * Writes files atomically: it writes a temporary file in the same directory, flushes it to disk and renames it. The
 * file is then either complete or unchanged, and a failed write leaves no temporary file. The methods block on disk I/O
 * and can be called on any thread.
 *
 * <p>{@code write} is for the program's own data, and replaces whatever has the name. A user's file may be a link, and
 * needs {@link #writeDocument} or {@link #writeWithBackup}.
 */
public final class WholeFile {
    private static final String PARTIAL = ".partial";
    private static final Set<PosixFilePermission> DEFAULT_PERMISSIONS = Set.of();
    private static final Set<PosixFilePermission> WRITING = PosixFilePermissions.fromString("-w--w--w-");

    private WholeFile() {}

    /** Writes the bytes of a file, and leaves the stream open. */
    @FunctionalInterface
    public interface Contents {
        void writeTo(OutputStream out) throws IOException;

        /** Returns contents that write this text in UTF-8. */
        static Contents of(String text) {
            return out -> out.write(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    /**
     * Specifies who may read a file on systems with POSIX permissions. Windows already keeps other users out of a
     * user's directory.
     */
    public enum Readers {
        /** The file gets the default permissions of this user's new files. */
        AS_USUAL,
        /** Only this user may read the file. */
        OWNER
    }

    /**
     * Writes the file durably, so that it survives a power failure once this method returns. Only one caller may write
     * the file at a time.
     */
    public static void write(Path file, Contents contents) throws IOException {
        write(file, Readers.AS_USUAL, contents);
    }

    /** Writes a file for these readers, with the guarantees of {@link #write(Path, Contents)}. */
    public static void write(Path file, Readers readers, Contents contents) throws IOException {
        Path partial = withSuffix(file, PARTIAL);
        writePartial(partial, permissionsFor(readers), contents, () -> rename(partial, file));
        flushDirectory(file.toAbsolutePath().resolveSibling("."));
    }

    /** Writes text in UTF-8, with the guarantees of {@link #write(Path, Contents)}. */
    public static void write(Path file, String text) throws IOException {
        write(file, Contents.of(text));
    }

    /**
     * Writes a settings file as {@link #writeDocument} does. It creates the directory, and keeps the previous content at
     * {@link #backupOf}. Only one caller may write the file at a time.
     */
    public static void writeWithBackup(Path file, byte[] bytes, Readers readers) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        refuseIfReadOnly(file);
        Set<PosixFilePermission> permissions = readers == Readers.OWNER ? permissionsFor(readers) : permissionsOf(file);
        if (Files.isRegularFile(file)) {
            byte[] previous = Files.readAllBytes(file);
            writeThroughLinks(backupOf(file), permissions, out -> out.write(previous));
        }
        writeThroughLinks(file, permissions, out -> out.write(bytes));
    }

    /** Returns the path at which the previous version of the file is kept. */
    public static Path backupOf(Path file) {
        return withSuffix(file, ".backup");
    }

    /**
     * Writes a user's file, such as an export or a report. Links and permissions are preserved, and so are the owner and
     * the group if this user may set them. Concurrent writers are allowed. A target that cannot be replaced (a pipe, a
     * device, a file with hard links, or one in a read-only directory) is written in place.
     *
     * @throws AccessDeniedException if the file {@linkplain #isReadOnly is read-only}
     */
    public static void writeDocument(Path named, Contents contents) throws IOException {
        refuseIfReadOnly(named);
        writeThroughLinks(named, permissionsOf(named), contents);
    }

    /** Returns whether the file exists and must not be changed. A file that nobody may write is read-only for root too. */
    public static boolean isReadOnly(Path file) {
        try {
            Set<PosixFilePermission> permissions = permissionsOf(file);
            return Files.exists(file)
                    && (!Files.isWritable(file)
                            || (!permissions.isEmpty() && Collections.disjoint(permissions, WRITING)));
        } catch (IOException gone) {
            return false;
        }
    }

    private static void refuseIfReadOnly(Path file) throws AccessDeniedException {
        if (isReadOnly(file)) {
            throw new AccessDeniedException(file.toString());
        }
    }

    private static void writeThroughLinks(Path named, Set<PosixFilePermission> permissions, Contents contents)
            throws IOException {
        if (Files.exists(named) && !isReplaceable(named)) {
            writeInPlace(named, contents);
            return;
        }
        Path file = FileLinks.target(named);
        // A rename works only within the target's file system. The name is random, so that no other writer in the
        // directory can predict it.
        Path partial = file.resolveSibling("." + UUID.randomUUID() + PARTIAL);
        writePartial(partial, permissions, contents, () -> {
            if (FileLinks.hasHardLinks(file)) {
                writeInPlace(file, out -> Files.copy(partial, out));
                Files.delete(partial);
            } else {
                FileLinks.copyOwners(file, partial);
                rename(partial, file);
            }
        });
    }

    /**
     * Returns whether a rename can replace the file. Standard streams are excluded, because one may be redirected to a
     * regular file that the process keeps writing.
     */
    private static boolean isReplaceable(Path file) throws IOException {
        return Files.isRegularFile(file)
                && !file.toString().matches("/dev/(std...|fd/.*)")
                && Files.isWritable(file.toRealPath().resolveSibling("."));
    }

    private static void writeInPlace(Path file, Contents contents) throws IOException {
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
            contents.writeTo(out);
        }
    }

    private static void rename(Path partial, Path file) throws IOException {
        Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Puts a complete temporary file in its place. */
    private interface LastStep {
        void run() throws IOException;
    }

    private static void writePartial(
            Path partial, Set<PosixFilePermission> permissions, Contents contents, LastStep lastStep)
            throws IOException {
        try {
            try (FileChannel channel = FileChannel.open(
                    partial,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.TRUNCATE_EXISTING)) {
                // Set the permissions while the file is still empty. Some file systems have fixed permissions and
                // refuse any change.
                if (!permissions.isEmpty()
                        && hasPermissions(partial)
                        && !permissions.equals(Files.getPosixFilePermissions(partial))) {
                    Files.setPosixFilePermissions(partial, permissions);
                }
                OutputStream out = new BufferedOutputStream(Channels.newOutputStream(channel));
                contents.writeTo(out);
                out.flush();
                // Without this, a power failure could replace a complete file with an empty one.
                channel.force(true);
            }
            lastStep.run();
        } catch (IOException | RuntimeException failed) {
            try {
                Files.deleteIfExists(partial);
            } catch (IOException stuck) {
                failed.addSuppressed(stuck);
            }
            throw failed;
        }
    }

    private static Set<PosixFilePermission> permissionsFor(Readers readers) {
        return readers == Readers.OWNER ? PosixFilePermissions.fromString("rw-------") : DEFAULT_PERMISSIONS;
    }

    private static Set<PosixFilePermission> permissionsOf(Path file) throws IOException {
        return Files.exists(file) && hasPermissions(file) ? Files.getPosixFilePermissions(file) : DEFAULT_PERMISSIONS;
    }

    private static boolean hasPermissions(Path file) {
        return Files.getFileAttributeView(file, PosixFileAttributeView.class) != null;
    }

    private static Path withSuffix(Path file, String ending) {
        return file.resolveSibling(file.getFileName() + ending);
    }

    /** Flushes a directory to disk, so that new file names in it survive a power failure. */
    public static void flushDirectory(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory)) {
            channel.force(true);
        } catch (AccessDeniedException onWindows) {
            // Windows cannot open a directory as a channel.
        }
    }

    /** Deletes the temporary files that interrupted writes left in this directory. */
    public static void tidy(Path directory) throws IOException {
        try (DirectoryStream<Path> partials = Files.newDirectoryStream(directory, "*" + PARTIAL)) {
            for (Path partial : partials) {
                Files.deleteIfExists(partial);
            }
        }
    }
}
