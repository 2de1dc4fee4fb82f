package io.ticketing.app.scenario;

import io.ticketing.problem.Problem;

/**
 * Something in a scenario's file that cannot be followed.
 *
 * @param place file and line
 * @param problem what is wrong, and what is allowed
 */
public record ScenarioProblem(String place, Problem problem) {
    @Override
    public String toString() {
        return place + ": " + problem;
    }
}
