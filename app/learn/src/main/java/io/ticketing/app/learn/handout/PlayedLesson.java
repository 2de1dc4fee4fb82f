package io.ticketing.app.learn.handout;

import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.learn.lessons.run.ScenarioRun;
import io.ticketing.app.learn.lessons.run.StepReport;
import io.ticketing.app.learn.simulation.scene.SceneState;
import io.ticketing.app.learn.stage.Playhead;
import io.ticketing.app.operations.platform.yaml.YamlProblem;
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

    Optional<YamlProblem> firstMismatch() {
        return reports.stream()
                .flatMap(report -> report.mismatch().stream()
                        .map(problem -> new YamlProblem(scenario.locationOf(report.step()), problem)))
                .findFirst();
    }
}
