package io.ticketing.app.export;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicLong;

/** Writes a file beside its place and moves it there, so that it is whole, or what was there before is. */
final class WholeFile {
    /** Two that write the same file at once must not write into one another. */
    private static final AtomicLong BEGUN = new AtomicLong();

    private final Opener opener;

    /** Opens a new file; tests put one in its place whose disk is full. */
    @FunctionalInterface
    interface Opener {
        OutputStream open(Path fresh) throws IOException;
    }

    /** Writes the bytes. */
    @FunctionalInterface
    interface Body {
        void writeTo(OutputStream out) throws IOException;
    }

    WholeFile(Opener opener) {
        this.opener = opener;
    }

    /** On the disk before the move, or a power cut could leave an empty file in the place of a whole one. */
    static OutputStream onDisk(Path fresh) throws IOException {
        FileChannel channel = FileChannel.open(fresh, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        return new BufferedOutputStream(Channels.newOutputStream(channel)) {
            @Override
            public void close() throws IOException {
                try (channel) {
                    flush();
                    channel.force(true);
                }
            }
        };
    }

    /** Fails with what was there before untouched. */
    void write(Path wanted, Body body) throws IOException {
        Path file = Files.exists(wanted) ? wanted.toRealPath() : wanted.toAbsolutePath();
        if (Files.exists(file) && !Files.isWritable(file)) {
            throw new AccessDeniedException(file.toString());
        }
        Path fresh = beside(file);
        Files.deleteIfExists(fresh);
        try {
            try (OutputStream out = opener.open(fresh)) {
                body.writeTo(out);
            }
            move(fresh, file);
        } catch (IOException | RuntimeException failed) {
            removeQuietly(fresh);
            throw failed;
        }
    }

    private static Path beside(Path file) {
        String own = ProcessHandle.current().pid() + "-" + BEGUN.incrementAndGet();
        return file.resolveSibling("." + file.getFileName() + "." + own + ".part");
    }

    private static void move(Path fresh, Path file) throws IOException {
        try {
            Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (AtomicMoveNotSupportedException elsewhere) {
            Files.move(fresh, file, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /** Half a file is of no use, and on a full disk in the way. */
    private static void removeQuietly(Path fresh) {
        try {
            Files.deleteIfExists(fresh);
        } catch (IOException stuck) {
            // The failure to write is told already.
        }
    }
}
