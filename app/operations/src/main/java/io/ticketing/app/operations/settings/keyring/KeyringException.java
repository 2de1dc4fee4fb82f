package io.ticketing.app.operations.settings.keyring;

import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemException;

/** Thrown when a keyring operation fails. */
final class KeyringException extends ProblemException {
    private static final long serialVersionUID = 1L;

    KeyringException(Problem why) {
        super(why);
    }
}
