package io.ticketing.app.drills.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the advice after a failed check. */
class PossibleCausesTest {
    private final FakeDrill drill = new FakeDrill();

    private ApplicationRun fail(String faults) throws Exception {
        drill.takeTurns("ledger");
        drill.checkExitCode = 1;
        return drill.play(faults);
    }

    @Test
    void afterLateWorkEveryFormatListsTheCausesThatAFenceLeavesAndBlamesNone() throws Exception {
        ApplicationRun run = fail("{fault: pause-client, after: 3s}");

        assertThat(List.of(RunHtml.of(run), RunJunit.of(run), RunJson.of(run), String.join("\n", RunText.of(run))))
                .allSatisfy(report -> assertThat(report)
                        .contains("cannot see what broke the data, or whether the application has a fence")
                        .contains(
                                "Without a fence",
                                "not raised before the read",
                                "writes without a condition",
                                "Check the result of each write",
                                "released before the commit",
                                "is repeated after a lost lock")
                        .doesNotContain("safe only if", "was stalled just after its release"));
    }

    @Test
    void afterAStallAtTheReleaseAloneNoLateWriteIsSuspected() throws Exception {
        ApplicationRun run = fail("{fault: pause-client, after: 3s, on: release}");

        assertThat(new RunFormatter(run).applicationReason())
                .contains("A client was stalled just after its release of ledger while the next holder worked.");
        assertThat(new PossibleCauses(run).sentences())
                .singleElement()
                .asString()
                .contains("released before the commit", "fence the write");
    }

    @Test
    void thereAreNoneAfterAPassOrWithoutFaults() {
        assertThat(List.of(
                        RunBuilder.withOverlap().check(0, "").build(),
                        new RunBuilder().hold(1, 1, 2).check(1, "").build()))
                .allSatisfy(run -> assertThat(RunHtml.of(run)).doesNotContainIgnoringCase("possible causes"));
    }
}
