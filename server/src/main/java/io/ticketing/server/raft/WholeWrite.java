package io.ticketing.server.raft;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/** Files that are there whole, on the disk and not in its cache only, or as they were before. */
final class WholeWrite {
    private static final String PARTIAL = ".partial";

    private WholeWrite() {}

    /** Writes a file's contents. */
    @FunctionalInterface
    interface Contents {
        void write(OutputStream out) throws IOException;
    }

    /** What was written is gone again when that fails: on a full disk it would take the room that is left. */
    static void write(Path file, Contents contents) throws IOException {
        Path partial = file.resolveSibling(file.getFileName() + PARTIAL);
        try {
            fill(partial, contents);
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            flushDirectory(file.toAbsolutePath().resolveSibling("."));
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    static void write(Path file, String text) throws IOException {
        write(file, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Makes new names last through a power cut. */
    static void flushDirectory(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory)) {
            channel.force(true);
        } catch (AccessDeniedException onWindows) {
            // No directory can be opened there.
        }
    }

    private static void fill(Path file, Contents contents) throws IOException {
        try (FileChannel channel = FileChannel.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            contents.write(Channels.newOutputStream(channel));
            channel.force(true);
        }
    }

    /** Deletes what a process left that ended while it wrote. */
    static void tidy(Path directory) throws IOException {
        for (Path partial : partialsIn(directory)) {
            Files.deleteIfExists(partial);
        }
    }

    private static List<Path> partialsIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(PARTIAL)).toList();
        }
    }
}
