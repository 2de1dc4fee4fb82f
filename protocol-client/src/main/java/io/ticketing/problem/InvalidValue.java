package io.ticketing.problem;

import org.jspecify.annotations.Nullable;

/** What was typed or given is not what it should be, for a reason that can be said in any language. */
public final class InvalidValue extends IllegalArgumentException implements Problem.Carrier {
    private static final long serialVersionUID = 1L;

    private final Problem problem;

    /** Without a cause. */
    public InvalidValue(Problem problem) {
        this(problem, null);
    }

    /** With what caused it. */
    public InvalidValue(Problem problem, @Nullable Throwable cause) {
        super(problem.toString(), cause);
        this.problem = problem;
    }

    @Override
    public Problem problem() {
        return problem;
    }
}
