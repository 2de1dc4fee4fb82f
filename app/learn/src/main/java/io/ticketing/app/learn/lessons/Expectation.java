package io.ticketing.app.learn.lessons;

import io.ticketing.app.learn.simulation.StepEffect;
import io.ticketing.app.learn.simulation.StepOutcome;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.Optional;

/**
 * Something that a scenario step is expected to cause, such as a grant or a timeout.
 *
 * @param row the rule of the specification that should apply, such as A1
 * @param actor the scenario's client whose request or grant is affected
 * @param key the affected key, if the scenario names one
 */
public record Expectation(MatrixRow row, StepOutcome outcome, String actor, Optional<Key> key) {
    /** Returns whether what actually happened meets this expectation. */
    public boolean matches(StepEffect effect) {
        return row == effect.row() && matchesIgnoringRow(effect);
    }

    /**
     * Returns whether what actually happened meets this expectation, ignoring which rule of the specification (such as
     * A1) applied. A real server does not report the rule to its clients.
     */
    public boolean matchesIgnoringRow(StepEffect effect) {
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
