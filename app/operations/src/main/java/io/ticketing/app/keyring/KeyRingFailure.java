package io.ticketing.app.keyring;

import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemException;

/** Why a place for secrets did not do what it was asked. */
final class KeyRingFailure extends ProblemException {
    private static final long serialVersionUID = 1L;

    KeyRingFailure(Problem why) {
        super(why);
    }
}
