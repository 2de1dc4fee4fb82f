package io.ticketing.server.raft;

import io.ticketing.file.WholeFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/**
 * Stores an upper bound (the ceiling) on the terms in which this node has voted or followed. On a full disk, Ratis
 * replaces its term and vote with an empty file. A node that restarts with the ceiling as its term cannot vote twice in
 * a term. The ceiling is raised well in advance, so that elections rarely wait for the write. This class is
 * thread-safe.
 */
final class TermCeiling {
    private static final long AHEAD = 100;

    private final Path file;
    private volatile long ceiling;

    TermCeiling(Path file) throws IOException {
        this.file = file;
        this.ceiling = read(file).orElse(-1);
    }

    /** Reads the stored upper bound on this node's terms. Returns empty if the file is missing or damaged. */
    static OptionalLong read(Path file) throws IOException {
        String text = Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
        return text.matches("\\d{1,18}\n") ? OptionalLong.of(Long.parseLong(text.strip())) : OptionalLong.empty();
    }

    /**
     * Raises the stored upper bound on this node's terms to at least the given term. Call it before the node sends any
     * message in that term.
     */
    void raiseToAtLeast(long term) throws IOException {
        if (term > ceiling) {
            raise(term);
        }
    }

    /** See {@link NodeFiles#writeIfMissing}. */
    synchronized List<Path> writeIfMissing() throws IOException {
        return NodeFiles.writeIfMissing(file, WholeFile.Contents.of(ceiling + "\n"));
    }

    private synchronized void raise(long term) throws IOException {
        if (term > ceiling) {
            WholeFile.write(file, (term + AHEAD) + "\n");
            ceiling = term + AHEAD;
        }
    }
}
