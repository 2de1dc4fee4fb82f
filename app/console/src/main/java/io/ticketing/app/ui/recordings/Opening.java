package io.ticketing.app.ui.recordings;

import io.ticketing.app.recording.NoRecording;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** How a file stands that is to be opened. */
public sealed interface Opening {
    /** Nothing was asked for. */
    record Nothing() implements Opening {}

    /** All of it is being checked. */
    record Reading(Path file) implements Opening {}

    /** It is shown. */
    record Shown(Path file) implements Opening {}

    /** There is no such file. */
    record Missing(Path file) implements Opening {}

    /** It is something else. */
    record NotOne(Path file, NoRecording.Why why) implements Opening {}

    /** It cannot be read. */
    record Unreadable(Path file, String cause) implements Opening {}

    /** Why this file cannot be read. */
    static Opening failed(Path file, IOException cause) {
        return switch (cause) {
            case NoSuchFileException _ -> new Missing(file);
            case NoRecording none -> new NotOne(file, none.why());
            default -> new Unreadable(file, String.valueOf(cause.getMessage()));
        };
    }

    /** Whether it cannot be shown. */
    default boolean isProblem() {
        return this instanceof Missing || this instanceof NotOne || this instanceof Unreadable;
    }
}
