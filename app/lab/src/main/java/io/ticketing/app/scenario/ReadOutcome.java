package io.ticketing.app.scenario;

import java.util.List;

/** What became of reading a scenario's file. */
public sealed interface ReadOutcome {
    /** It can be run. */
    record Valid(Scenario scenario) implements ReadOutcome {}

    /** It cannot, for these reasons; at least one. */
    record Unreadable(List<ScenarioProblem> problems) implements ReadOutcome {}
}
