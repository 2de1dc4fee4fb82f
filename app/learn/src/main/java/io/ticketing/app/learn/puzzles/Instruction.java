package io.ticketing.app.learn.puzzles;

import io.ticketing.protocol.KeySet;
import java.util.OptionalInt;

/** One line of a program. Every line except a check of the lease sends one request and waits for its reply. */
public sealed interface Instruction {
    /** The longest lease or timeout. */
    int MAX_SECONDS = 60;

    /**
     * Acquires keys together.
     *
     * @param timeoutSeconds when the program stops waiting and carries on without the keys; empty for never
     */
    record Acquire(KeySet keys, int leaseSeconds, OptionalInt timeoutSeconds) implements Instruction {}

    record Release(KeySet keys) implements Instruction {}

    record Read(String resource) implements Instruction {}

    /** Writes the value that the program has last read, plus {@code add}. */
    record Write(String resource, long add) implements Instruction {}

    /** Gives up unless the program has a grant, and believes that each of its leases has this much time left. */
    record CheckLease(int marginSeconds) implements Instruction {}
}
