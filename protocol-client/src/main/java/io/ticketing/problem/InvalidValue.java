package io.ticketing.problem;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a value that the user typed or the caller passed is invalid. The reason can be formatted in English or
 * German.
 */
public final class InvalidValue extends IllegalArgumentException implements Problem.Carrier {
    private static final long serialVersionUID = 1L;

    private final Problem problem;

    /** Creates an exception without a cause. */
    public InvalidValue(Problem problem) {
        this(problem, null);
    }

    /** Creates an exception with a cause. */
    public InvalidValue(Problem problem, @Nullable Throwable cause) {
        super(problem.toString(), cause);
        this.problem = problem;
    }

    @Override
    public Problem problem() {
        return problem;
    }
}
