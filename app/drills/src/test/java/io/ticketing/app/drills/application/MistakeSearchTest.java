package io.ticketing.app.drills.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drills.faults.clients.FakeWorker.Flaw;
import io.ticketing.app.drills.plans.PlanReader;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MistakeSearchTest {
    private static final String FAILOVER = "{fault: sigkill, after: 3s, for: 0.5s}";

    private final FakeDrill drill = new FakeDrill();

    @Test
    void aPassListsWhatWasSurvivedAndWhatDidNotHappen() throws Exception {
        drill.start(1, Flaw.NONE);
        drill.start(2, Flaw.NONE);
        assertVerdict(
                drill.play(PlanReader.builtIn()),
                ApplicationVerdict.PASSED,
                "survived an acquire that timed out, a busy reply, a broken connection, a lease that ended",
                "a lost reply and the loss of n0, n1 and n2.",
                "does not show that it survives a second holder during the work or a refused release.");
    }

    @ParameterizedTest
    @CsvSource({
        "CRASHES_ON_TIME_OUT, WORKER_ENDED, after fault 3 (time-out)",
        "HANGS_ON_BUSY, WORKER_STUCK, after fault 4 (busy)",
        "FORGETS_A_RELEASE, UNRELEASED_LOCK, never released it"
    })
    void oneFlawedWorkerAmongGoodOnesPreventsAPass(Flaw flaw, Mistake.Kind kind, String text) throws Exception {
        drill.start(1, Flaw.NONE);
        drill.start(2, flaw);
        ApplicationRun run = drill.play(PlanReader.builtIn());
        assertVerdict(run, ApplicationVerdict.INCOMPLETE, "Client 2", text);
        assertThat(run.mistakes()).extracting(Mistake::kind).containsExactly(kind);
        assertThat(RunOutcome.of(run)).isEqualTo(RunOutcome.UNCHECKED);
        assertThat(List.of(RunHtml.of(run), RunJson.of(run), RunJunit.of(run)))
                .allMatch(report -> report.contains(text));
    }

    @Test
    void aWorkerThatHangsAfterItsFirstLockFromTheNewLeaderIsMissed() throws Exception {
        drill.start(1, Flaw.NONE);
        drill.start(2, Flaw.HANGS_AFTER_FAILOVER);
        assertVerdict(drill.play(FAILOVER), ApplicationVerdict.INCOMPLETE, "Client 2", "after fault 1 (sigkill)");
    }

    @ParameterizedTest
    @CsvSource({"NONE, PASSED, survived", "HANGS_ON_BUSY, INCOMPLETE, 'at once before the faults, and at most 2'"})
    void eachThreadOfAPoolMustComeBack(Flaw third, ApplicationVerdict verdict, String text) throws Exception {
        drill.start(1, Flaw.NONE);
        drill.start(1, Flaw.NONE);
        drill.start(1, third);
        assertVerdict(drill.play(PlanReader.builtIn()), verdict, text);
    }

    @Test
    void aMigrationAtTheStartIsNoWorker() throws Exception {
        drill.start(1, Flaw.RUNS_ONCE);
        drill.start(2, Flaw.NONE);
        assertVerdict(drill.play(FAILOVER), ApplicationVerdict.PASSED, "survived a broken connection.");
    }

    @Test
    void anApplicationWithOneAddressIsToldSo() throws Exception {
        drill.start(1, leader -> leader == 0);
        assertVerdict(drill.play(PlanReader.builtIn()), ApplicationVerdict.INCOMPLETE, "only ever asked n0");
    }

    @Test
    void aClientThatFindsTheLeaderOnlyThroughOneNodeMissesThatNode() throws Exception {
        drill.start(1, Flaw.NONE);
        drill.start(2, _ -> !drill.down.contains(2));
        assertVerdict(drill.play(PlanReader.builtIn()), ApplicationVerdict.INCOMPLETE, "not served while n2 was down");
    }

    @ParameterizedTest
    @CsvSource({"60, PASSED, exited with code 0", "600, UNCHECKED, had no leader"})
    void timeWithoutALeaderIsNotHeldAgainstTheApplication(int seconds, ApplicationVerdict verdict, String text)
            throws Exception {
        drill.start(1, Flaw.NONE);
        drill.election = Duration.ofSeconds(seconds);
        ApplicationRun run = drill.play(FAILOVER);
        assertVerdict(run, verdict, text);
        assertThat(run.mistakes()).isEmpty();
    }

    @Test
    void aFaultThatMissesItsKeysPreventsAPass() throws Exception {
        drill.start(1, Flaw.NONE);
        assertVerdict(
                drill.play(FAILOVER + ", {fault: lose-reply, on: grant of saet}"),
                ApplicationVerdict.INCOMPLETE,
                "did not hit the keys");
    }

    private static void assertVerdict(ApplicationRun run, ApplicationVerdict verdict, String... texts) {
        String report = String.join("\n", RunText.of(run));
        assertThat(run.applicationVerdict()).as("%s", report).isEqualTo(verdict);
        assertThat(new VerdictReason(run).text()).as("%s", report).contains(texts);
    }
}
