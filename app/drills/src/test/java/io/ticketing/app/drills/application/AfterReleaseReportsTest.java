package io.ticketing.app.drills.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drills.faults.clients.FakeWorker.Flaw;
import io.ticketing.app.drills.plans.PlanReader;
import io.ticketing.app.drills.plans.PlannedFault;
import io.ticketing.app.drills.plans.PlayedFault;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests which plans stall a client just after its release, and what the reports say about it, in virtual time. */
class AfterReleaseReportsTest {
    private static final String UNTESTED = "No stall just after a release of ledger met the next holder";

    private final FakeDrill drill = new FakeDrill();

    private void compete() {
        drill.start(1, Flaw.NONE).useKey("ledger");
        drill.start(2, Flaw.NONE).useKey("ledger");
    }

    private static String reason(ApplicationRun run) {
        return new RunFormatter(run).applicationReason();
    }

    private static JsonNode pattern(ApplicationRun run) {
        return JsonMapper.shared().readTree(RunJson.of(run)).requiredAt("/application/patterns/0");
    }

    @Test
    void theBuiltInPlanStallsAfterReleasesAndCountsThoseStallsApart() throws Exception {
        compete();

        ApplicationRun run = drill.play(PlanReader.builtIn());

        assertThat(run.applicationVerdict()).isEqualTo(ApplicationVerdict.PASSED);
        assertThat(reason(run)).doesNotContain("a release of");
        assertThat(pattern(run).required("stalls").asInt()).isEqualTo(11);
        assertThat(pattern(run).required("afterRelease"))
                .hasToString("{\"stalls\":3,\"overlaps\":3,\"pausedOverlaps\":3}");
        assertThat(RunText.of(run))
                .anyMatch(line -> line.matches("  ledger .* 11 \\(11\\) +3 \\(3\\) .*"))
                .anyMatch(line -> line.contains("ledger after the release;"));
    }

    @Test
    void keysWithoutARivalAreStalledOnceAndThePassNamesThem() throws Exception {
        drill.start(1, Flaw.NONE).useKey("ledger");

        ApplicationRun run = drill.play(PlanReader.builtIn());

        assertThat(run.applicationVerdict()).isEqualTo(ApplicationVerdict.PASSED);
        assertThat(run.faults())
                .map(PlayedFault::planned)
                .filteredOn(PlannedFault::isStallAfterRelease)
                .hasSize(1);
        assertThat(reason(run)).contains(UNTESTED);
    }

    @Test
    void keysWhoseLeaseIsTooLongForOtherStallsStillGetThisOne() throws Exception {
        drill.start(1, Flaw.NONE).useKey("ledger").useLease(200);
        drill.start(2, Flaw.NONE).useKey("ledger").useLease(200);

        ApplicationRun run =
                drill.play(((PlanReader.Valid) PlanReader.read("plan", "thorough: true\nfaults: []")).plan());

        assertThat(run.patterns().getFirst().stalls()).isZero();
        assertThat(run.patterns().getFirst().afterRelease().overlaps()).isEqualTo(3);
    }

    @Test
    void aMissedStallAfterAReleaseDoesNotCancelTheStallThatIsMeantToEndALease() throws Exception {
        drill.start(1, Flaw.NONE).useKey("ledger").useLease(200);
        String plan = "thorough: true\nfaults: [{fault: pause-client, on: release of unused}]";

        ApplicationRun run = drill.play(((PlanReader.Valid) PlanReader.read("plan", plan)).plan());

        assertThat(run.faults().getFirst().exercised()).isFalse();
        assertThat(run.faults())
                .map(PlayedFault::planned)
                .anyMatch(fault -> fault.label().equals("pause-client") && !fault.isStallAfterRelease());
    }

    @Test
    void aPlanThatIsNotThoroughAddsNoSuchStallAndItsPassSaysSo() throws Exception {
        compete();

        ApplicationRun run = drill.play("{fault: pause-client, after: 3s}");

        assertThat(run.faults()).hasSize(1);
        assertThat(reason(run)).contains(UNTESTED);
    }

    @Test
    void theStallEndsWithTheNextHoldersWorkAndCausesNoWorkPastALease() throws Exception {
        drill.takeTurns("ledger");

        ApplicationRun run = drill.play("{fault: pause-client, after: 3s, on: release}");

        PlayedFault stall = run.faults().getFirst();
        assertThat(Duration.ofNanos(
                        stall.endNanos().orElseThrow() - stall.startNanos().orElseThrow()))
                .isBetween(Duration.ofMillis(1_000), Duration.ofMillis(1_020));
        assertThat(run.applicationVerdict()).isEqualTo(ApplicationVerdict.PASSED);
        assertThat(run.overruns()).isEmpty();
        assertThat(reason(run)).doesNotContain("a release of");
    }

    @Test
    void aPassSaysIfOnlyTheReplyCouldBeHeldBack() throws Exception {
        compete();
        drill.traffic.forbidPausing(1, 2);

        assertThat(reason(drill.play("{fault: pause-client, after: 3s, on: release}")))
                .contains("After a release of ledger, the drill could only hold back the reply")
                .doesNotContain(UNTESTED);
    }
}
