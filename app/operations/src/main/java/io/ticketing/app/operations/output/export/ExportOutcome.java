package io.ticketing.app.operations.output.export;

import io.ticketing.problem.Problem;
import java.nio.file.Path;
import java.util.List;

/** The result of an export. */
public sealed interface ExportOutcome {
    /**
     * The file was written completely.
     *
     * @param rows the number of table rows, excluding the header; 0 for a picture
     * @param leftOut the reasons why some rows were unavailable; usually empty
     */
    record Written(Path file, long rows, List<Problem> leftOut) implements ExportOutcome {}

    /** The export was cancelled. Any previous file is unchanged. */
    record Cancelled(Path file) implements ExportOutcome {}

    /** The export failed with the given error from the operating system. Any previous file is unchanged. */
    record Failed(Path file, Problem cause) implements ExportOutcome {}
}
