package io.ticketing.app.scenario;

/** Which fencing token a step shows. */
public sealed interface TokenChoice {
    /** That of the actor's latest grant of the step's keys; of a write, of its latest grant of all. */
    record Latest() implements TokenChoice {}

    /** That of the grant which a step before named. */
    record Named(String name) implements TokenChoice {}

    /** This number, unsigned. */
    record Literal(long token) implements TokenChoice {}
}
