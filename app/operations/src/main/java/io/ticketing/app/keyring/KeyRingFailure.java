package io.ticketing.app.keyring;

import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemException;

/** Thrown when a keyring operation fails. */
final class KeyRingFailure extends ProblemException {
    private static final long serialVersionUID = 1L;

    KeyRingFailure(Problem why) {
        super(why);
    }
}
