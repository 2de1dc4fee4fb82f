package io.ticketing.app.cli.learn;

import io.ticketing.app.learn.lessons.read.ReadOutcome;
import io.ticketing.app.learn.lessons.read.ScenarioFiles;
import io.ticketing.app.learn.lessons.read.ScenarioReader;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.platform.yaml.YamlProblem;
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
                    List.of(new YamlProblem(file, AppProblem.of("scenario.path", noPath.getReason()))));
        }
    }
}
