package io.ticketing.app.operations.settings.names;

import io.ticketing.app.operations.platform.FileVersion;
import io.ticketing.problem.InvalidValue;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The table of names in a file that others may change. A file that has become unreadable leaves the last table in use.
 * This class is not thread-safe, and its methods block on disk I/O.
 */
public final class FollowedNames {
    private final NamesFile file;
    private final Consumer<String> warn;
    private NameTable table;
    private Optional<FileVersion> read;
    private Optional<FileVersion> seen;
    private Optional<String> problem = Optional.empty();

    /**
     * Reads the file.
     *
     * @param warn receives a sentence about each mistake, now and after each change
     * @throws InvalidValue if the file cannot be read
     */
    public FollowedNames(NamesFile file, Consumer<String> warn) {
        this.file = file;
        this.warn = warn;
        read = FileVersion.of(file.path());
        seen = read;
        table = readTable();
    }

    private NameTable readTable() {
        NamesFile.Content content = file.read();
        content.warnings().forEach(warning -> warn.accept(file.path() + ": " + warning));
        return new NameTable(content.rows());
    }

    /** Reads the file again if it has changed, but not since the last call, because it may be half written. */
    public void refresh() {
        Optional<FileVersion> before = seen;
        seen = FileVersion.of(file.path());
        boolean isNew = !seen.equals(read);
        // Corrected permissions do not change the version.
        if (!seen.equals(before) || (problem.isEmpty() && !isNew)) {
            return;
        }
        read = seen;
        try {
            NameTable next = readTable();
            // A failed copy or an unmounted volume leaves a file that is valid, but would take every team away.
            if (next.isEmpty() && !table.isEmpty()) {
                keepTable("The file names no service any more. If that is intended, restart this program.", isNew);
            } else {
                table = next;
                problem = Optional.empty();
            }
        } catch (InvalidValue wrong) {
            keepTable(String.valueOf(wrong.getMessage()), isNew);
        }
    }

    private void keepTable(String why, boolean isNew) {
        problem = Optional.of("The earlier table of names stays in use. " + file.path() + ": " + why);
        if (isNew) {
            warn.accept(problem.get());
        }
    }

    public NameTable table() {
        return table;
    }

    /** Returns why the table is not that of the file as it is now, or empty if it is. */
    public Optional<String> problem() {
        return problem;
    }
}
