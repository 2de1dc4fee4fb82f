package io.ticketing.problem;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A file, a connection or a process failed, for a reason that can be said in any language. */
public class ProblemException extends IOException implements Problem.Carrier {
    private static final long serialVersionUID = 1L;

    private final Problem problem;

    /** Without a cause. */
    public ProblemException(Problem problem) {
        this(problem, null);
    }

    /** With what caused it. */
    public ProblemException(Problem problem, @Nullable Throwable cause) {
        super(problem.toString(), cause);
        this.problem = problem;
    }

    @Override
    public Problem problem() {
        return problem;
    }
}
