package io.ticketing.server.raft;

import io.ticketing.file.WholeFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/**
 * A term that this node has never voted or followed above. On a full disk Ratis puts an empty file in the place of its term and
 * vote; a node that goes on from the ceiling cannot vote twice in a term. It is written well ahead, so that hardly any election
 * waits for it. Thread-safe.
 */
final class TermCeiling {
    private static final long AHEAD = 100;

    private final Path file;
    private volatile long ceiling;

    TermCeiling(Path file) throws IOException {
        this.file = file;
        this.ceiling = in(file).orElse(-1);
    }

    /** Empty if the file is missing or damaged. */
    static OptionalLong in(Path file) throws IOException {
        String text = Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
        return text.matches("\\d{1,18}\n") ? OptionalLong.of(Long.parseLong(text.strip())) : OptionalLong.empty();
    }

    /** To be called before this node says anything in this term. */
    void cover(long term) throws IOException {
        if (term > ceiling) {
            raise(term);
        }
    }

    private synchronized void raise(long term) throws IOException {
        if (term > ceiling) {
            WholeFile.write(file, (term + AHEAD) + "\n");
            ceiling = term + AHEAD;
        }
    }
}
