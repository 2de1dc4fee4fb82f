package io.ticketing.app.learn.lessons;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.learn.lessons.read.ReadOutcome;
import io.ticketing.app.learn.lessons.read.ScenarioReader;
import io.ticketing.app.learn.lessons.run.ScenarioRun;
import io.ticketing.testing.FuzzTarget;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Checks that any input either is a runnable scenario with a bounded number of steps, or has its errors reported. */
class ScenarioFuzzTest extends FuzzTarget {
    @Override
    protected List<byte[]> examples() throws IOException {
        List<byte[]> examples = new ArrayList<>();
        for (String name : List.of(
                "a5-full-queue",
                "rule-many-rounds",
                "rule-key-set",
                "rule-disconnect",
                "rule-stale-token",
                "lesson-10-clock",
                "lesson-13-delayed-write")) {
            examples.add(Files.readAllBytes(Path.of("../../resources/scenarios", name + ".yaml")));
        }
        return examples;
    }

    @Override
    protected boolean read(byte[] input, Path folder) {
        ReadOutcome outcome = ScenarioReader.read("a.yaml", new String(input, StandardCharsets.UTF_8));
        switch (outcome) {
            case ReadOutcome.Valid readable -> {
                assertThat(readable.scenario().steps()).hasSizeBetween(1, Scenario.MAX_STEPS);
                var _ = ScenarioRun.firstMismatch(readable.scenario());
            }
            case ReadOutcome.Unreadable unreadable ->
                assertThat(unreadable.problems()).isNotEmpty();
        }
        return outcome instanceof ReadOutcome.Valid;
    }
}
