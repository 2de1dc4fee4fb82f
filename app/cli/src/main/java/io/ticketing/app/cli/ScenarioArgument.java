package io.ticketing.app.cli;

import io.ticketing.app.scenario.read.ReadOutcome;
import io.ticketing.app.scenario.read.ScenarioFiles;
import io.ticketing.app.scenario.read.ScenarioReader;
import io.ticketing.app.words.AppProblem;
import io.ticketing.app.yaml.ScenarioProblem;
import io.ticketing.file.PathText;
import java.nio.file.InvalidPathException;
import java.util.List;

/** Reads an argument that names a bundled scenario or a scenario file. */
final class ScenarioArgument {
    private ScenarioArgument() {}

    static ReadOutcome read(String file) {
        if (ScenarioFiles.has(file)) {
            return ScenarioFiles.read(file);
        }
        try {
            return ScenarioReader.read(PathText.read(file));
        } catch (InvalidPathException noPath) {
            return new ReadOutcome.Unreadable(
                    List.of(new ScenarioProblem(file, AppProblem.of("scenario.path", noPath.getReason()))));
        }
    }
}
