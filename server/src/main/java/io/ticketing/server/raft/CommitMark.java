package io.ticketing.server.raft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An empty file whose name says how far the data in its directory must reach. Without it, a log that was emptied or
 * replaced by an older copy would look complete. The number is in the name, so that emptying files or copying older
 * ones over them cannot lower it. It needs no flush, because a mark that lags is still true. Only one thread at a time
 * may change the mark.
 */
final class CommitMark {
    private static final String PREFIX = "committed-";
    private static final Pattern NAME = Pattern.compile(PREFIX + "\\d{1,18}");

    private final Path dataDirectory;

    /** The mark as this instance last saw it, which saves a listing of the directory several times a second. */
    private Optional<Path> known = Optional.empty();

    CommitMark(Path dataDirectory) {
        this.dataDirectory = dataDirectory;
    }

    /** Returns the index of an entry that this server has had on disk and knew to be committed, or -1. */
    long read() throws IOException {
        return highest().map(CommitMark::indexOf).orElse(-1L);
    }

    /** Raises the mark. The entry must be committed and on disk, because it must never be missing afterwards. */
    void raiseTo(long index) throws IOException {
        if (known.filter(Files::exists).isEmpty()) {
            known = highest();
        }
        if (index > known.map(CommitMark::indexOf).orElse(-1L)) {
            Path raised = dataDirectory.resolve(PREFIX + index);
            known = Optional.of(
                    known.isEmpty()
                            ? Files.createFile(raised)
                            : Files.move(known.get(), raised, StandardCopyOption.ATOMIC_MOVE));
        }
    }

    void delete() throws IOException {
        for (Path mark : marks()) {
            Files.delete(mark);
        }
    }

    private Optional<Path> highest() throws IOException {
        return marks().stream().max(Comparator.comparingLong(CommitMark::indexOf));
    }

    /** There are several marks if one directory was copied over another. */
    private List<Path> marks() throws IOException {
        return NodeFiles.filesIn(dataDirectory).stream()
                .filter(file -> NAME.matcher(file.getFileName().toString()).matches())
                .toList();
    }

    private static long indexOf(Path mark) {
        return Long.parseLong(mark.getFileName().toString().substring(PREFIX.length()));
    }
}
