package io.ticketing.app.ui.export;

import io.ticketing.app.export.ExportOutcome;
import java.nio.file.Path;

/** The status of an export, which the dialog shows below its fields. */
sealed interface ExportNote {
    /** There is nothing to report. */
    record Nothing() implements ExportNote {}

    /** The export is running and has written this many rows. */
    record Running(long rows) implements ExportNote {}

    /** The typed text is not a valid file name. */
    record NoName(String typed) implements ExportNote {}

    /** The file already exists. If the user exports again, it is overwritten. */
    record IsThere(Path file) implements ExportNote {}

    /** The export has ended. Either the file was written, or its previous content is untouched. */
    record Ended(ExportOutcome outcome) implements ExportNote {}
}
