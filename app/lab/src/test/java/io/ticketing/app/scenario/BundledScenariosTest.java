package io.ticketing.app.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.scenario.read.ReadOutcome;
import io.ticketing.app.scenario.read.ScenarioFiles;
import io.ticketing.app.scenario.run.ScenarioRun;
import io.ticketing.protocol.MatrixRow;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class BundledScenariosTest {
    static List<String> names() {
        return ScenarioFiles.names();
    }

    @ParameterizedTest
    @MethodSource("names")
    void everyScenarioMeetsItsExpectations(String name) {
        assertThat(ScenarioFiles.read(name)).isInstanceOfSatisfying(ReadOutcome.Valid.class, read -> assertThat(
                        ScenarioRun.firstMismatch(read.scenario())
                                .map(report -> read.scenario().locationOf(report.step()) + ": " + report.mismatch()))
                .isEmpty());
    }

    @Test
    void eightLessonsPassAndHaveAQuestionBeforeEachStepAndASummary() {
        assertThat(ScenarioFiles.lessons()).hasSize(8).allSatisfy(lesson -> {
            assertThat(ScenarioRun.firstMismatch(lesson)).isEmpty();
            assertThat(lesson.summary()).isNotEmpty();
            assertThat(lesson.steps())
                    .allMatch(step -> step.note().ask().endsWith("?")
                            && !step.note().say().isEmpty());
        });
    }

    @Test
    void everyMatrixRowHasAScenario() {
        Set<MatrixRow> shown = EnumSet.noneOf(MatrixRow.class);
        ScenarioFiles.ofSpecification().forEach(scenario -> shown.addAll(scenario.rows()));

        assertThat(shown).containsExactlyInAnyOrder(MatrixRow.values());
    }

    @Test
    void everyAdditionalRuleOfTheMatrixHasAScenario() {
        assertThat(ScenarioFiles.names())
                .contains(
                        "rule-fifo-on-release",
                        "rule-no-fifo-on-expiry",
                        "rule-same-owner",
                        "rule-replies-out-of-order",
                        "rule-lazy-release",
                        "rule-cluster-expire",
                        "rule-wait-ends-at-hand-over",
                        "rule-stale-token");
    }

    @Test
    void theGermanFileTranslatesExactlyTheScenariosTexts() {
        Set<String> told = new HashSet<>();
        ScenarioFiles.all().forEach(scenario -> {
            told.addAll(List.of(scenario.title(), scenario.explanation(), scenario.summary()));
            scenario.steps()
                    .forEach(step ->
                            told.addAll(List.of(step.note().ask(), step.note().say())));
        });
        told.remove("");

        assertThat(ScenarioFiles.german().keySet()).isEqualTo(told);
    }
}
