package io.ticketing.app.scenario;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.Optional;

/**
 * What a step must bring about.
 *
 * @param actor whose request or grant
 * @param key where one was named
 */
public record Expectation(MatrixRow row, StepOutcome outcome, String actor, Optional<Key> key) {
    /** Whether this is what was expected. */
    boolean fits(StepEffect effect) {
        return row == effect.row() && fitsWithoutRow(effect);
    }

    /** The same where nobody tells the row: at a server that is asked as clients ask it. */
    boolean fitsWithoutRow(StepEffect effect) {
        return outcome == effect.outcome()
                && actor.equals(effect.actor())
                && key.map(effect.keys().keys()::contains).orElse(true);
    }

    /** As the file writes it. */
    @Override
    public String toString() {
        return row + " " + outcome.word() + " " + actor
                + key.map(named -> " " + named).orElse("");
    }
}
