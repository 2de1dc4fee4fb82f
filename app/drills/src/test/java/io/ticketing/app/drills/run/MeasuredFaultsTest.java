package io.ticketing.app.drills.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.Injection;
import io.ticketing.app.drills.reports.DrillReportFormatter;
import io.ticketing.app.drills.reports.ReportHtml;
import io.ticketing.app.drills.reports.ReportJson;
import io.ticketing.app.drills.reports.ReportJunit;
import io.ticketing.app.drills.results.DrillRecordJson;
import io.ticketing.app.drills.results.DrillResult;
import io.ticketing.history.History;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MeasuredFaultsTest {
    private static final long SECOND = 1_000_000_000L;

    private final Injection pause = new Injection(Fault.PAUSE, 0, 10 * SECOND);
    private final Injection kill = new Injection(Fault.SIGKILL, 1, 12 * SECOND, false);

    @Test
    void aMeasurementLastsUntilThePausedLeaderHasBeenAwakeForLongerThanALease() {
        assertThat(MeasuredFaults.of(pause, List.of(pause)).haveSettled(100 * SECOND, _ -> true))
                .isFalse();

        MeasuredFaults woken = MeasuredFaults.of(pause, List.of(pause.undoneAt(100 * SECOND)));
        assertThat(woken.haveSettled(103 * SECOND, _ -> true)).isFalse();
        assertThat(woken.haveSettled(105 * SECOND, _ -> true)).isTrue();
        assertThat(woken.undoneNanos(105 * SECOND)).isEqualTo(100 * SECOND);
    }

    @Test
    void aLaterFaultExtendsTheMeasurementButADeadNodeIsNotWaitedFor() {
        MeasuredFaults both = MeasuredFaults.of(pause, List.of(pause.undoneAt(11 * SECOND), kill));

        assertThat(both.haveSettled(17 * SECOND, slot -> slot != 1)).isFalse();
        assertThat(both.haveSettled(19 * SECOND, slot -> slot != 1)).isTrue();
        assertThat(both.undoneNanos(19 * SECOND)).isEqualTo(19 * SECOND);
    }

    @Test
    void earlierFaultsCountOnlyIfTheyWereStillActive() {
        Injection transfer = new Injection(Fault.TRANSFER, 0, SECOND);
        Injection healed = new Injection(Fault.CUT, 1, 2 * SECOND).undoneAt(3 * SECOND);
        Injection slow = new Injection(Fault.SLOW_DISK, 2, 4 * SECOND);

        assertThat(MeasuredFaults.of(pause, List.of(transfer, healed, slow, pause, kill))
                        .others())
                .containsExactly(slow, kill);
    }

    @Test
    void everyReportNamesBothFaultsAndTheStoredResultKeepsThem() {
        DrillResult result = new Measurements(
                        History.of(List.of()),
                        new OperationCounts(0, 1),
                        20 * SECOND,
                        20 * SECOND,
                        pause.undoneAt(15 * SECOND),
                        List.of())
                .result(new QueueProbe.Order(List.of(), List.of()), List.of(kill));

        assertThat(DrillReportFormatter.TERMINAL.lines(result))
                .extracting(line -> line.name() + ": " + line.value())
                .startsWith(
                        "fault: the leader is paused (SIGSTOP), node 0",
                        "fault undone after: 5,000 ms",
                        "further fault: Kill: node 1, a follower, 2,000 ms later, not undone");
        assertThat(result.beginTenths()).containsExactly(100, 120);
        assertThat(result.undoneTenths()).containsExactly(150);
        assertThat(ReportHtml.of(List.of(result), Instant.EPOCH, DrillReportFormatter.TERMINAL))
                .contains("node 0; Kill: node 1");
        assertThat(ReportJunit.of(List.of(result))).contains("pause + sigkill, run 1");
        assertThat(ReportJson.of(List.of(result))).contains("\"undoneMillis\" : 5000", "\"beganMillis\" : 2000");
        assertThat(DrillRecordJson.read(DrillRecordJson.text(DrillStories.storedRecord(1, result)))
                        .result()
                        .faults())
                .containsExactly(pause.undoneAt(15 * SECOND), kill);
    }
}
