package io.ticketing.app.learn.lessons;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.learn.lessons.read.ReadOutcome;
import io.ticketing.app.learn.lessons.read.ScenarioReader;
import io.ticketing.app.learn.lessons.run.ScenarioRun;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReleasedScenariosTest {
    @ParameterizedTest
    @ValueSource(strings = {"own", "deadlock", "lesson-7-pause", "lesson-8-fencing"})
    void aFileInAReleasedFormatStillPlays(String name) {
        assertThat(ScenarioReader.read(Path.of("src/test/resources/released-scenarios", name + ".yaml")))
                .isInstanceOfSatisfying(
                        ReadOutcome.Valid.class,
                        read -> assertThat(ScenarioRun.firstMismatch(read.scenario()))
                                .isEmpty());
    }
}
