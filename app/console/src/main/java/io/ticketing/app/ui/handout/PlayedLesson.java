package io.ticketing.app.ui.handout;

import io.ticketing.app.scenario.Scenario;
import io.ticketing.app.scenario.run.ScenarioRun;
import io.ticketing.app.scenario.run.StepReport;
import io.ticketing.app.scene.SceneState;
import io.ticketing.app.ui.stage.Playhead;
import io.ticketing.app.yaml.ScenarioProblem;
import java.util.List;
import java.util.Optional;

/** A lesson with the results of all its steps. */
record PlayedLesson(Scenario scenario, SceneState start, List<StepReport> reports) {
    static PlayedLesson of(Scenario scenario) {
        return new PlayedLesson(scenario, new ScenarioRun(scenario).scene(), ScenarioRun.reportsOf(scenario));
    }

    /** Returns what the stage shows after this many steps. */
    Playhead after(int steps) {
        return Playhead.after(
                start,
                reports.stream().limit(steps).map(StepReport::transitions).toList());
    }

    Playhead end() {
        return after(reports.size());
    }

    Optional<ScenarioProblem> firstMismatch() {
        return reports.stream()
                .flatMap(report -> report.mismatch().stream()
                        .map(problem -> new ScenarioProblem(scenario.locationOf(report.step()), problem)))
                .findFirst();
    }
}
