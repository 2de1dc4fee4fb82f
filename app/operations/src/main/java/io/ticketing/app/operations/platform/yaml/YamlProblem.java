package io.ticketing.app.operations.platform.yaml;

import io.ticketing.problem.Problem;

/**
 * An error in the YAML file of a scenario or a fault plan.
 *
 * @param location the file and line
 * @param problem what is wrong and what is allowed
 */
public record YamlProblem(String location, Problem problem) {
    @Override
    public String toString() {
        return location + ": " + problem;
    }
}
