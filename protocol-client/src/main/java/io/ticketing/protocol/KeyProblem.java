package io.ticketing.protocol;

import io.ticketing.problem.Problem;

/** Why something is not a key. Source: {@code docs/wire.md}, keys. */
public enum KeyProblem {
    EMPTY(Problem.of("key.empty")),
    TOO_LONG(Problem.of("key.long")),
    SPACE(Problem.of("key.space")),
    LINE_BREAK(Problem.of("key.break")),
    NOT_UTF8(Problem.of("key.encoding"));

    @SuppressWarnings("ImmutableEnumChecker") // It is, without the annotation that says so.
    private final Problem problem;

    KeyProblem(Problem problem) {
        this.problem = problem;
    }

    /** The reason as one English sentence. */
    public String sentence() {
        return problem.toString();
    }

    /** The reason, to be said in any language. */
    public Problem problem() {
        return problem;
    }
}
