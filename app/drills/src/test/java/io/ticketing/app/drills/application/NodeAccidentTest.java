package io.ticketing.app.drills.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drills.faults.clients.FakeWorker.Flaw;
import io.ticketing.app.drills.plans.PlanReader;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeAccidentTest {
    private final FakeDrill drill = new FakeDrill();

    @Test
    void aNodeThatStaysDownEndsThePlanAtOnceAndNobodyIsBlamed() throws Exception {
        drill.start(1, Flaw.NONE);
        failAt(4, false);
        ApplicationRun run = drill.play(PlanReader.builtIn());

        assertThat(run.applicationVerdict()).isEqualTo(ApplicationVerdict.UNCHECKED);
        assertThat(run.mistakes()).isEmpty();
        assertThat(Duration.ofNanos(run.endNanos())).isLessThan(Duration.ofSeconds(5));
        assertThat(String.join("\n", RunText.of(run)))
                .contains("Node n1 exited", "It stayed down.", "A node was down for good.")
                .doesNotContain("application ended");
    }

    @ParameterizedTest
    @CsvSource({"NONE, 1, PASSED, 0", "HANGS_ON_BUSY, 1, UNCHECKED, 0", "HANGS_ON_BUSY, 90, INCOMPLETE, 1"})
    void onlyAMistakeThatShowedBeforeTheAccidentCounts(Flaw flaw, int second, ApplicationVerdict verdict, int mistakes)
            throws Exception {
        drill.start(1, Flaw.NONE);
        drill.start(2, flaw);
        failAt(second, true);
        ApplicationRun run = drill.play(PlanReader.builtIn());

        assertThat(run.applicationVerdict()).isEqualTo(verdict);
        assertThat(run.mistakes()).hasSize(mistakes);
        assertThat(new VerdictReason(run).text()).contains("Node n1 exited");
    }

    @Test
    void anAccidentExcusesACrashButNotWrongData() {
        assertThat(RunBuilder.withOverlap().accident(6).exit(1).build().applicationVerdict())
                .isEqualTo(ApplicationVerdict.UNCHECKED);
        assertThat(RunBuilder.withOverlap().accident(6).check(1, "").build().applicationVerdict())
                .isEqualTo(ApplicationVerdict.FAILED);
    }

    private void failAt(int second, boolean isRestarted) {
        drill.traffic.schedule(
                Duration.ofSeconds(second),
                () -> drill.accidents.add(new NodeAccident(1, drill.nanos(), "exited", "", isRestarted)));
    }
}
