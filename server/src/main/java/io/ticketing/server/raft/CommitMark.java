package io.ticketing.server.raft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/**
 * An empty file whose name says how far the data in its directory must reach. Without it, a log that was emptied or
 * replaced by an older copy would look complete. The number is in the name, so that emptying files or copying older
 * ones over them cannot lower it. It needs no flush, because a mark that lags is still true. Only one thread at a time
 * may change the mark.
 */
record CommitMark(Path dataDirectory) {
    private static final String PREFIX = "committed-";
    private static final Pattern NAME = Pattern.compile(PREFIX + "\\d{1,18}");

    /** Returns the index of an entry that this server has had on disk and knew to be committed, or -1. */
    long read() throws IOException {
        return highestOf(marks());
    }

    /** Raises the mark. The entry must be committed and on disk, because it must never be missing afterwards. */
    void raiseTo(long index) throws IOException {
        List<Path> marks = marks();
        if (index > highestOf(marks)) {
            Path raised = dataDirectory.resolve(PREFIX + index);
            if (marks.isEmpty()) {
                Files.createFile(raised);
            } else {
                Files.move(marks.getFirst(), raised);
            }
        }
    }

    void delete() throws IOException {
        for (Path mark : marks()) {
            Files.delete(mark);
        }
    }

    /** Lists the marks, the highest first. There are several if one directory was copied over another. */
    private List<Path> marks() throws IOException {
        return NodeFiles.filesIn(dataDirectory).stream()
                .filter(file -> NAME.matcher(file.getFileName().toString()).matches())
                .sorted(Comparator.comparingLong(CommitMark::indexOf).reversed())
                .toList();
    }

    private static long highestOf(List<Path> marks) {
        return marks.isEmpty() ? -1 : indexOf(marks.getFirst());
    }

    private static long indexOf(Path mark) {
        return Long.parseLong(mark.getFileName().toString().substring(PREFIX.length()));
    }
}
