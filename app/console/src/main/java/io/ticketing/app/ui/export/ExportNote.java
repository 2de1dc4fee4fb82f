package io.ticketing.app.ui.export;

import io.ticketing.app.export.ExportOutcome;
import java.nio.file.Path;

/** What there is to say of an export. */
sealed interface ExportNote {
    /** Nothing. */
    record Nothing() implements ExportNote {}

    /** It is being written; so many rows are by now. */
    record Running(long rows) implements ExportNote {}

    /** The name is none that a file can have. */
    record NoName(String typed) implements ExportNote {}

    /** There is a file of that name; asked for once more, it is written over. */
    record IsThere(Path file) implements ExportNote {}

    /** It is written, or what was there before is as it was. */
    record Ended(ExportOutcome outcome) implements ExportNote {}
}
