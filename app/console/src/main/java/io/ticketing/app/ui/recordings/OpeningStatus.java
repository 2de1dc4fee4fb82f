package io.ticketing.app.ui.recordings;

import io.ticketing.app.recording.NoRecording;
import io.ticketing.app.words.AppProblem;
import io.ticketing.problem.Problem;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** How a file stands that is to be opened. */
public sealed interface OpeningStatus {
    /** Nothing was asked for. */
    record Nothing() implements OpeningStatus {}

    /** All of it is being checked. */
    record Reading(Path file) implements OpeningStatus {}

    /** It is shown. */
    record Shown(Path file) implements OpeningStatus {}

    /** It is missing, no recording, or cannot be read. */
    record Failed(Problem problem) implements OpeningStatus {}

    /** Why this file cannot be read. */
    static OpeningStatus failed(Path file, IOException cause) {
        return new Failed(
                switch (cause) {
                    case NoSuchFileException _ -> AppProblem.of("file.missing", file);
                    case NoRecording none -> none.problem();
                    default -> AppProblem.of("file.unreadable", file, Problem.from(cause));
                });
    }

    /** Whether it cannot be shown. */
    default boolean isProblem() {
        return this instanceof Failed;
    }
}
