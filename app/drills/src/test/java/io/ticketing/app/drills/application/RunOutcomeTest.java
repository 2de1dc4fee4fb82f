package io.ticketing.app.drills.application;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RunOutcomeTest {
    private final RunBuilder run = RunBuilder.withOverlap();

    @Test
    void aFailedCheckCountsMoreThanACrash() {
        assertThat(RunOutcome.of(run.exit(1).check(1, "").build())).isEqualTo(RunOutcome.WRONG);
    }

    @Test
    void aPassedCheckDoesNotHideACrashFromThePipeline() {
        ApplicationRun crashed = run.exit(1).check(0, "").build();

        assertThat(RunOutcome.of(crashed)).isEqualTo(RunOutcome.CRASHED);
        assertThat(RunJunit.of(crashed)).contains("<error");
    }

    @Test
    void anApplicationThatNeverConnectsIsUncheckedUnlessItCrashed() {
        assertThat(RunOutcome.of(new RunBuilder().check(0, "").build())).isEqualTo(RunOutcome.UNCHECKED);
        assertThat(RunOutcome.of(new RunBuilder().exit(1).build())).isEqualTo(RunOutcome.CRASHED);
    }

    @Test
    void anApplicationMayEndByItselfOnlyAfterAllFaults() {
        assertThat(RunOutcome.of(run.exit(0).check(0, "").build())).isEqualTo(RunOutcome.SOUND);

        ApplicationRun early = run.missedFault().build();
        assertThat(RunOutcome.of(early)).isEqualTo(RunOutcome.ENDED_EARLY);
        assertThat(RunJunit.of(early)).contains("<error");
    }

    @Test
    void oneFaultThatMissedARunningApplicationDoesNotFailTheRun() {
        assertThat(RunOutcome.of(run.missedFault().check(0, "").build())).isEqualTo(RunOutcome.SOUND);
    }
}
