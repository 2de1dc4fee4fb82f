package io.ticketing.app.drills.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.ticketing.app.drills.faults.clients.FakeWorker;
import io.ticketing.app.drills.faults.clients.FakeWorker.Flaw;
import io.ticketing.app.drills.plans.PlanReader;
import io.ticketing.app.drills.plans.PlayedFault;
import io.ticketing.server.relay.RelayedConnection;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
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

    @ParameterizedTest
    @CsvSource({
        "NONE, PASSED, survived",
        "HANGS_ON_BUSY, INCOMPLETE, after fault 4 (busy)",
        "CRASHES_ON_TIME_OUT, INCOMPLETE, Its process ended"
    })
    void aStandbyThatNeverGetsTheLockMustComeBackToo(Flaw flaw, ApplicationVerdict verdict, String text)
            throws Exception {
        drill.start(1, flaw).standBy(drill.start(2, Flaw.NONE));
        assertVerdict(drill.play(PlanReader.builtIn()), verdict, text);
    }

    @Test
    void theNextKillWaitsUntilTheLastOneHasBeenNoticed() throws Exception {
        drill.start(1, Flaw.NONE);
        drill.election = Duration.ofMillis(100);
        List<PlayedFault> newestFirst =
                drill.play(PlanReader.builtIn()).faults().reversed();
        long gapNanos = newestFirst.get(0).startNanos().orElseThrow()
                - newestFirst.get(1).startNanos().orElseThrow();
        assertThat(Duration.ofNanos(gapNanos)).isGreaterThan(Duration.ofSeconds(1));
    }

    @Test
    void aLongBackOffIsNoHang() throws Exception {
        drill.start(1, Flaw.BACKS_OFF_FOR_30_SECONDS);
        assertVerdict(drill.play(PlanReader.builtIn()), ApplicationVerdict.PASSED, "the loss of n0, n1 and n2");
    }

    @ParameterizedTest
    @CsvSource({
        "NESTS, 2, PASSED, survived",
        "NESTS, 60, PASSED, survived",
        "NESTS_WITHOUT_FINALLY, 2, INCOMPLETE, '(time-out), although such locks are usually released'",
        "NESTS_WITHOUT_FINALLY, 60, INCOMPLETE, '(time-out), although such locks are usually released'"
    })
    @Tag("exhaustive")
    void anInnerLockTimesOutToo(Flaw flaw, int leaseSeconds, ApplicationVerdict verdict, String text) throws Exception {
        drill.start(1, flaw).useLease(leaseSeconds);
        assertVerdict(drill.play(PlanReader.builtIn()), verdict, text);
    }

    @ParameterizedTest
    @CsvSource({"grant, 3", "grant of seen:*, 61"})
    void aPauseAimsAtAMarkerOnlyIfThePlanNamesIt(String event, int maxSeconds) throws Exception {
        drill.start(1, Flaw.SETS_A_MARKER_FIRST);
        ApplicationRun run = drill.play("{fault: pause-client, after: 3s, on: '" + event + "'}");
        assertVerdict(run, ApplicationVerdict.PASSED, "a lease that ended");
        PlayedFault pause = run.faults().getFirst();
        long nanos = pause.endNanos().orElseThrow() - pause.startNanos().orElseThrow();
        assertThat(nanos / 1e9).isBetween(maxSeconds - 1.0, (double) maxSeconds);
    }

    @Test
    void aStandstillBehindALostGrantIsNoHang() throws Exception {
        FakeWorker worker = drill.start(1, Flaw.NONE);
        worker.useLease(3600);
        drill.traffic.schedule(Duration.ofSeconds(5), () -> worker.standBy(worker));
        assertVerdict(drill.play("{fault: lose-reply, after: 3s}"), ApplicationVerdict.INCOMPLETE, "shorter lease");
    }

    @Test
    void aWorkerWhoseLastSignIsAReleaseIsSilent() throws Exception {
        drill.start(1, _ -> drill.nanos() < Duration.ofSeconds(3).toNanos());
        assertVerdict(
                drill.play("{fault: pause, node: 2, after: 2s, for: 1s}"), ApplicationVerdict.INCOMPLETE, "silent");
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

    @Test
    @Tag("slow")
    void aFullRecordWithManyUnreleasedLocksIsReportedQuickly() throws Exception {
        RelayedConnection connection = drill.traffic.connect(1);
        for (int token = 1; token <= 49_000; token++) {
            String key = "seat:" + token % 9_000;
            drill.traffic.grant(connection, key, token);
            drill.sleep(Duration.ofMillis(1));
            if (token % 5 > 1) {
                drill.traffic.release(connection, key, token);
            }
        }
        drill.start(1, Flaw.NONE);
        ApplicationRun run = drill.play(FAILOVER);
        assertTimeoutPreemptively(
                Duration.ofSeconds(20), () -> assertVerdict(run, ApplicationVerdict.INCOMPLETE, "never released"));
    }

    private static void assertVerdict(ApplicationRun run, ApplicationVerdict verdict, String... texts) {
        String report = String.join("\n", RunText.of(run));
        assertThat(run.applicationVerdict()).as("%s", report).isEqualTo(verdict);
        assertThat(new VerdictReason(run).text()).as("%s", report).contains(texts);
    }
}
