package io.ticketing.app.operations.recording;

import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemException;

/** Thrown when a file exists but cannot be read as a recording. The message is meant for users. */
public final class InvalidRecordingException extends ProblemException {
    private static final long serialVersionUID = 1;

    InvalidRecordingException(Problem why) {
        super(why);
    }
}
