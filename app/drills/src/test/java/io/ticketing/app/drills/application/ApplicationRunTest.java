package io.ticketing.app.drills.application;

import static io.ticketing.app.drills.application.RunBuilder.NEVER;
import static io.ticketing.app.drills.application.RunBuilder.nanos;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.ticketing.app.drills.results.DrillVerdict;
import io.ticketing.history.Verdict;
import org.junit.jupiter.api.Test;

final class ApplicationRunTest {
    @Test
    void aFailedCheckFailsTheApplicationButNotTheService() {
        ApplicationRun run = RunBuilder.withOverlap().check(1, "LOST UPDATES").build();

        assertThat(run.serviceVerdict()).isEqualTo(DrillVerdict.SOUND);
        assertVerdicts(run, ApplicationVerdict.FAILED, DrillVerdict.WRONG);
    }

    @Test
    void aPassedCheckOutweighsWorkPastALease() {
        assertVerdicts(RunBuilder.withOverlap().check(0, "").build(), ApplicationVerdict.PASSED, DrillVerdict.SOUND);
    }

    @Test
    void withoutACheckWorkPastALeaseIsARiskAndACrashIsAFailure() {
        assertVerdicts(RunBuilder.withOverlap().build(), ApplicationVerdict.AT_RISK, DrillVerdict.SOUND);
        assertVerdicts(RunBuilder.withOverlap().exit(1).build(), ApplicationVerdict.FAILED, DrillVerdict.WRONG);
    }

    @Test
    void aCheckThatDidNotEndIsNeitherAPassNorAFailure() {
        CommandResult stopped = new CommandResult("check", CommandResult.Ending.STOPPED, 143, "");

        assertVerdicts(
                RunBuilder.withOverlap().check(stopped).build(), ApplicationVerdict.UNCHECKED, DrillVerdict.UNCHECKED);
    }

    @Test
    void anIncompleteCheckOfTheServiceIsNotAPass() {
        ApplicationRun run = RunBuilder.withOverlap()
                .check(0, "")
                .history(new Verdict.GaveUp("Too many."))
                .build();

        assertVerdicts(run, ApplicationVerdict.PASSED, DrillVerdict.UNCHECKED);
    }

    @Test
    void anApplicationThatHangsAfterAFaultDoesNotPass() {
        ApplicationRun run =
                new RunBuilder().kill(10, 12).hold(1, 10.1, 10.2).check(0, "").build();

        assertVerdicts(run, ApplicationVerdict.INCOMPLETE, DrillVerdict.UNCHECKED);
        assertThat(RunOutcome.of(run)).isEqualTo(RunOutcome.UNCHECKED);
        assertThat(new RunFormatter(run).applicationReason()).contains("may hang");
    }

    @Test
    void aRunWithoutClientsPassesNothing() {
        ApplicationRun run = new RunBuilder().check(0, "").build();

        assertThat(run.serviceVerdict()).isEqualTo(DrillVerdict.UNCHECKED);
        assertVerdicts(run, ApplicationVerdict.NOT_EXERCISED, DrillVerdict.UNCHECKED);
    }

    @Test
    void aRunInWhichNoFaultHitIsNotAPass() {
        ApplicationRun run =
                new RunBuilder().hold(1, 1, 2).missedFault().check(0, "").build();

        assertVerdicts(run, ApplicationVerdict.NOT_EXERCISED, DrillVerdict.UNCHECKED);
    }

    @Test
    void aProcessThatWasStoppedWhileItHeldALockDidNotWorkPastItsLease() {
        ApplicationRun run = new RunBuilder().hold(2, 4, NEVER).build();

        assertThat(run.applicationVerdict()).isEqualTo(ApplicationVerdict.NO_RISK_SEEN);
    }

    @Test
    void aHoldThatIsNeverReleasedLastsUntilItsClientAsksForTheKeyAgain() {
        ApplicationRun run =
                new RunBuilder().takenOver(1, 1, NEVER, NEVER, 2).waiting(1, 6).build();

        assertThat(run.overruns()).extracting(Overrun::untilNanos).containsExactly(nanos(6));
    }

    @Test
    void aRecoveryIsTheLongestTimeWithoutAGrantThatOverlapsTheFault() {
        ApplicationRun run = new RunBuilder()
                .kill(10, 12)
                // A grant that was on its way when the fault began does not end the recovery.
                .hold(1, 1, 2)
                .hold(1, 10.1, 10.2)
                .hold(1, 13.1, 13.2)
                .hold(1, 19, 19.1)
                .hold(2, 3, 4)
                .hold(2, 14, 15)
                .hold(3, 5, 6)
                .waiting(3, 9)
                // These clients had finished before the fault, or began after it.
                .hold(4, 7, 8)
                .hold(5, 16, 17)
                .build();

        assertThat(Recovery.allFrom(run.faults().getFirst(), run))
                .extracting(recovery -> recovery.client().id(), Recovery::nanos, Recovery::isComplete)
                .containsExactly(tuple(1, nanos(3), true), tuple(2, nanos(4), true), tuple(3, nanos(10), false));
    }

    @Test
    void aRecoveryIsNotBlamedOnAnEarlierFaultWithoutANote() {
        ApplicationRun run = new RunBuilder()
                .kill(5, 8)
                .kill(9, 12)
                .hold(1, 4, 4.1)
                .hold(1, 7.5, 7.6)
                .hold(1, 15, 15.1)
                .hold(2, 4.5, 4.6)
                .hold(2, 16, 16.1)
                .build();

        assertThat(Recovery.allFrom(run.faults().getFirst(), run))
                .extracting(Recovery::nanos, Recovery::includesLaterFault)
                .containsExactly(tuple(nanos(2.5), false), tuple(nanos(11), true));
    }

    @Test
    void aPassedCheckIsNotEnoughIfTheApplicationCrashedOrMissedFaultsByEnding() {
        ApplicationRun crashed = RunBuilder.withOverlap().check(0, "").exit(1).build();
        ApplicationRun early =
                RunBuilder.withOverlap().check(0, "").missedFault().exit(0).build();

        assertVerdicts(crashed, ApplicationVerdict.INCOMPLETE, DrillVerdict.UNCHECKED);
        assertVerdicts(early, ApplicationVerdict.INCOMPLETE, DrillVerdict.UNCHECKED);
    }

    private static void assertVerdicts(ApplicationRun run, ApplicationVerdict application, DrillVerdict overall) {
        assertThat(run.applicationVerdict()).isEqualTo(application);
        assertThat(run.verdict()).isEqualTo(overall);
    }
}
