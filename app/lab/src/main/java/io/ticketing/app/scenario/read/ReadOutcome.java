package io.ticketing.app.scenario.read;

import io.ticketing.app.scenario.Scenario;
import io.ticketing.app.yaml.ScenarioProblem;
import java.util.List;

/** The result of reading a scenario file. */
public sealed interface ReadOutcome {
    /** The scenario is valid and can be run. */
    record Valid(Scenario scenario) implements ReadOutcome {}

    /** The file has at least one error. */
    record Unreadable(List<ScenarioProblem> problems) implements ReadOutcome {}

    /** Returns whether the file was refused because it is a puzzle, which has a reader of its own. */
    default boolean isPuzzle() {
        return this instanceof Unreadable(List<ScenarioProblem> problems)
                && problems.stream().anyMatch(found -> found.problem().code().equals("scenario.puzzle"));
    }
}
