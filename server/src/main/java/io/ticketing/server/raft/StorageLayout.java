package io.ticketing.server.raft;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Checks the names, kinds and permissions of the files that Ratis will open. Ratis would fail on them with an
 * assertion, or only at its first election, and would not name the file.
 */
final class StorageLayout {
    /** Ratis takes such a file for the open segment, whatever follows the dot. */
    private static final Pattern LIKE_OPEN_SEGMENT = Pattern.compile("log_inprogress_\\d+\\..*");

    /** Ratis starts a further Raft group for each directory with such a name. */
    private static final Pattern LIKE_GROUP = Pattern.compile("\\p{XDigit}+(-\\p{XDigit}+){4}");

    private static final Pattern OWN_FILE =
            Pattern.compile("log_\\d+-\\d+|log_inprogress_\\d+|snapshot\\.\\d+_\\d+(\\.md5)?|raft-meta(\\.conf)?");

    private static final String MOVE_IT_OUT =
            " Move it out of the data directory, keep the other files, and start the server again.";

    /** Thrown if something that the server did not write is in its way. The data may well be intact. */
    static final class StrayFileException extends IOException {
        private static final long serialVersionUID = 1L;

        StrayFileException(Path path, String problemAndAdvice) {
            super(path + " " + problemAndAdvice);
        }
    }

    private StorageLayout() {}

    /**
     * Checks a node's files, which need not exist yet.
     *
     * @throws StrayFileException if something is in the way
     * @throws AccessDeniedException if this user may not use a file
     */
    static void check(NodeFiles files) throws IOException {
        checkGroups(files.directory());
        for (Path folder : List.of(files.directory(), files.log(), files.snapshots())) {
            checkIsFolder(folder);
            checkWritable(folder);
        }
        checkWritable(files.directory().resolve("in_use.lock"));
        for (Path folder : List.of(files.log(), files.snapshots())) {
            for (Path file : NodeFiles.filesIn(folder)) {
                checkOwnFile(file);
            }
        }
        for (Path file : NodeFiles.filesIn(files.log())) {
            if (hasName(file, LIKE_OPEN_SEGMENT)) {
                throw new StrayFileException(
                        file,
                        "would be taken for a part of the log, because of its name. If it is a copy, move it out of the data directory. If it is the server's own file and was renamed, give it its old name again. Then start the server again.");
            }
        }
    }

    private static void checkGroups(Path own) throws IOException {
        Path groups = Objects.requireNonNull(own.getParent());
        checkIsFolder(groups);
        for (Path other : NodeFiles.filesIn(groups)) {
            if (hasName(other, LIKE_GROUP)
                    && Files.isDirectory(other)
                    && !other.getFileName().equals(own.getFileName())) {
                throw new StrayFileException(
                        other,
                        "is the log of another server or cluster. If it holds this server's locks, restore the settings with which it was written. Otherwise move it out of the data directory.");
            }
        }
    }

    private static void checkIsFolder(Path path) throws StrayFileException {
        if (Files.isRegularFile(path)) {
            throw new StrayFileException(
                    path, "is a file, but the server needs a directory of that name." + MOVE_IT_OUT);
        }
    }

    private static void checkWritable(Path path) throws IOException {
        if (Files.exists(path)) {
            // Unlike Files.isWritable, this tells a read-only disk from a missing permission.
            path.getFileSystem().provider().checkAccess(path, AccessMode.WRITE);
        }
    }

    private static void checkOwnFile(Path file) throws IOException {
        if (hasName(file, OWN_FILE)) {
            file.getFileSystem().provider().checkAccess(file, AccessMode.READ);
            if (Files.isDirectory(file)) {
                throw new StrayFileException(
                        file, "is a directory, but has the name of one of the server's files." + MOVE_IT_OUT);
            }
        }
    }

    private static boolean hasName(Path file, Pattern name) {
        return name.matcher(file.getFileName().toString()).matches();
    }
}
