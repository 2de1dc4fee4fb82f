package io.ticketing.app.learn.lessons.read;

import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.operations.platform.yaml.YamlProblem;
import java.util.List;

/** The result of reading a scenario file. */
public sealed interface ReadOutcome {
    /** The scenario is valid and can be run. */
    record Valid(Scenario scenario) implements ReadOutcome {}

    /** The file has at least one error. */
    record Unreadable(List<YamlProblem> problems) implements ReadOutcome {}

    /** Returns whether the file was refused because it is a puzzle, which has a reader of its own. */
    default boolean isPuzzle() {
        return this instanceof Unreadable(List<YamlProblem> problems)
                && problems.stream().anyMatch(found -> found.problem().code().equals("scenario.puzzle"));
    }
}
