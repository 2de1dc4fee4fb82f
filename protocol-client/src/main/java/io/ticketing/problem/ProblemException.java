package io.ticketing.problem;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Thrown when a file, a connection or a process fails. The reason can be formatted in English or German. */
public class ProblemException extends IOException implements Problem.Carrier {
    private static final long serialVersionUID = 1L;

    private final Problem problem;

    /** Creates an exception without a cause. */
    public ProblemException(Problem problem) {
        this(problem, null);
    }

    /** Creates an exception with a cause. */
    public ProblemException(Problem problem, @Nullable Throwable cause) {
        super(problem.toString(), cause);
        this.problem = problem;
    }

    @Override
    public Problem problem() {
        return problem;
    }
}
