package io.ticketing.protocol;

import io.ticketing.problem.Problem;

/** The reasons why a text is not a valid key. See {@code docs/wire.md}. */
public enum KeyProblem {
    EMPTY(Problem.of("key.empty")),
    TOO_LONG(Problem.of("key.long")),
    SPACE(Problem.of("key.space")),
    LINE_BREAK(Problem.of("key.break")),
    NOT_UTF8(Problem.of("key.encoding"));

    @SuppressWarnings("ImmutableEnumChecker") // Problem is immutable, but lacks Error Prone's annotation.
    private final Problem problem;

    KeyProblem(Problem problem) {
        this.problem = problem;
    }

    /** Returns the reason as one English sentence. */
    public String sentence() {
        return problem.toString();
    }

    /** Returns the reason as an error code with message arguments, which can be formatted in English or German. */
    public Problem problem() {
        return problem;
    }
}
