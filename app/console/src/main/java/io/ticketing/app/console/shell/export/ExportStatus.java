package io.ticketing.app.console.shell.export;

import io.ticketing.app.operations.output.export.ExportOutcome;
import java.nio.file.Path;

/** The status of an export, which the dialog shows below its fields. */
sealed interface ExportStatus {
    /** There is nothing to report. */
    record Idle() implements ExportStatus {}

    /** The export is running and has written this many rows. */
    record Running(long rows) implements ExportStatus {}

    /** The typed text is not a valid file name. */
    record InvalidFileName(String typed) implements ExportStatus {}

    /** The file already exists. If the user exports again, it is overwritten. */
    record FileExists(Path file) implements ExportStatus {}

    /** Nothing was written, because the content is still awaited, or else because an internal error has cost it. */
    record NoContent(boolean isAwaited) implements ExportStatus {}

    /** The export has ended. Either the file was written, or its previous content is untouched. */
    record Ended(ExportOutcome outcome) implements ExportStatus {}
}
