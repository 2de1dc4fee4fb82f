package io.ticketing.app.export;

import io.ticketing.problem.Problem;
import java.nio.file.Path;
import java.util.List;

/** What became of an export. */
public sealed interface ExportOutcome {
    /**
     * The file is whole.
     *
     * @param rows of a table, without the one that names the columns; 0 for a picture
     * @param leftOut why rows are missing that could not be had, in sentences; mostly empty
     */
    record Written(Path file, long rows, List<Problem> leftOut) implements ExportOutcome {}

    /** Nobody wanted the rest; what was there before is there still. */
    record Stopped(Path file) implements ExportOutcome {}

    /** What was there before is there still; the cause is that of the system. */
    record Failed(Path file, Problem cause) implements ExportOutcome {}
}
