package io.ticketing.app.learn.lessons;

/** Selects the fencing token that a step sends. */
public sealed interface TokenChoice {
    /** The token of the client's latest grant of the step's keys. A read or a write uses the client's latest grant of any key. */
    record Latest() implements TokenChoice {}

    /** The token that an earlier step gave this name. */
    record Named(String name) implements TokenChoice {}

    /** A fixed, unsigned token. */
    record Literal(long token) implements TokenChoice {}
}
