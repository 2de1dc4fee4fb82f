package io.ticketing.app.scenario;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.Optional;

/**
 * An effect that a step is expected to have.
 *
 * @param actor the actor whose request or grant is affected
 * @param key the affected key, if the scenario names one
 */
public record Expectation(MatrixRow row, StepOutcome outcome, String actor, Optional<Key> key) {
    /** Returns whether the effect meets this expectation. */
    boolean matches(StepEffect effect) {
        return row == effect.row() && matchesIgnoringRow(effect);
    }

    /**
     * Returns whether the effect meets this expectation, ignoring the row. A real server does not report rows to its
     * clients.
     */
    boolean matchesIgnoringRow(StepEffect effect) {
        return outcome == effect.outcome()
                && actor.equals(effect.actor())
                && key.map(effect.keys().keys()::contains).orElse(true);
    }

    /** Formats the expectation as it is written in a scenario file. */
    @Override
    public String toString() {
        return row + " " + outcome.word() + " " + actor
                + key.map(named -> " " + named).orElse("");
    }
}
