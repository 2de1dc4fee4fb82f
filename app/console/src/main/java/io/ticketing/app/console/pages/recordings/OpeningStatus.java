package io.ticketing.app.console.pages.recordings;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.recording.InvalidRecordingException;
import io.ticketing.problem.Problem;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** The status of opening a recording file. */
public sealed interface OpeningStatus {
    /** No file has been requested. */
    record Nothing() implements OpeningStatus {}

    /** The whole file is being checked. */
    record Reading(Path file) implements OpeningStatus {}

    /** The recording is shown. */
    record Shown(Path file) implements OpeningStatus {}

    /** The file is missing, is not a recording or cannot be read. */
    record Failed(Problem problem) implements OpeningStatus {}

    /** Returns the failed status for a file that could not be read. */
    static OpeningStatus failed(Path file, IOException cause) {
        return new Failed(
                switch (cause) {
                    case NoSuchFileException _ -> AppProblem.of("file.missing", file);
                    case InvalidRecordingException none -> none.problem();
                    default -> AppProblem.of("file.unreadable", file, Problem.from(cause));
                });
    }

    /** Returns whether opening failed. */
    default boolean isProblem() {
        return this instanceof Failed;
    }
}
