package io.ticketing.app.operations.connection.tunnel;

import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemException;

/** Thrown when a tunnel's program does not start, or has ended. */
final class TunnelFailure extends ProblemException {
    private static final long serialVersionUID = 1L;

    private final boolean isFinal;

    private TunnelFailure(Problem problem, boolean isFinal) {
        super(problem);
        this.isFinal = isFinal;
    }

    /** Returns a failure that may pass, so the program is started again. */
    static TunnelFailure temporary(Problem problem) {
        return new TunnelFailure(problem, false);
    }

    /** Returns a failure after which more attempts would only annoy the user or get the account locked. */
    static TunnelFailure permanent(Problem problem) {
        return new TunnelFailure(problem, true);
    }

    boolean isFinal() {
        return isFinal;
    }
}
