package io.ticketing.app.recording;

import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemException;

/** A file that is there and cannot be read as a recording; its message is a sentence for people. */
public final class NoRecording extends ProblemException {
    private static final long serialVersionUID = 1;

    NoRecording(Problem why) {
        super(why);
    }
}
