package io.ticketing.app.drills.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.Injection;
import io.ticketing.app.drills.faults.PlacedFault;
import io.ticketing.app.drills.reports.DrillReportFormatter;
import io.ticketing.app.drills.reports.ReportHtml;
import io.ticketing.app.drills.reports.ReportJson;
import io.ticketing.app.drills.results.DrillResult;
import io.ticketing.app.drills.results.DrillVerdict;
import io.ticketing.app.drills.results.Median;
import io.ticketing.history.BoundedHistory;
import io.ticketing.history.History;
import io.ticketing.history.Operation;
import io.ticketing.history.Outcome;
import io.ticketing.history.Request;
import io.ticketing.history.Violation.Rule;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** Tests the measurements of a drill on made-up requests and replies, in virtual time. */
final class MeasurementsTest {
    private static final long MILLI = 1_000_000L;
    private static final long LEASE_NANOS = 3_000 * MILLI;
    private static final QueueProbe.Order LOST_QUEUE = new QueueProbe.Order(List.of("owner 1"), List.of());

    private final List<Operation> operations = new ArrayList<>();
    private final List<Long> leaders = new ArrayList<>();
    private long token;

    @Test
    void theReportUsesTheCurrentLanguageButEnglishForFiles() {
        Locale before = Locale.getDefault();
        Locale.setDefault(Locale.GERMANY);
        try {
            DrillResult result = runWithAnOutageOf(400);
            assertThat(DrillReportFormatter.LOCALIZED.lines(result))
                    .contains(new DrillReportFormatter.Line("leader", "Neuer Leader nach", "nie"))
                    .extracting(DrillReportFormatter.Line::value)
                    .noneMatch(value -> value.matches(".*(granted|node|leader).*"));
            assertThat(DrillReportFormatter.TERMINAL.lines(result))
                    .contains(new DrillReportFormatter.Line("leader", "new leader after", "never"));
        } finally {
            Locale.setDefault(before);
        }
    }

    @Test
    void anOutageLastsFromTheLastGrantBeforeTheFaultToTheFirstAfterIt() {
        held("a", 900);
        held("a", 1_850);
        held("a", 2_000);

        DrillResult result = resultOfAFaultAt(1_000);

        assertThat(result.outageMillis()).isEqualTo(950);
        assertThat(result.firstGrantMillis()).hasValue(850);
    }

    @Test
    void aLongerLullLaterOnIsReportedBesideTheOutageAndNotInItsPlace() {
        grantsBetween(900, 1_000);
        grantsBetween(1_300, 4_000);
        grantsBetween(5_600, 10_000);
        leaders.add(1_280 * MILLI);

        DrillResult result = tenSecondsWith(Fault.SIGKILL, 8_000);

        assertThat(result.outageMillis()).isEqualTo(300);
        assertThat(result.firstGrantMillis()).hasValue(300);
        assertThat(result.lockedKeys()).isEmpty();
        assertThat(DrillReportFormatter.TERMINAL.lines(result))
                .contains(new DrillReportFormatter.Line("unexplained", "longest unexplained pause", "1,600 ms"));
        assertThat(ReportJson.of(List.of(result))).contains("\"unexplainedPauseMillis\" : 1600");
    }

    @Test
    void aLateGapIsTheOutageIfALeaderChangeAFurtherFaultOrAnOperatorExplainsIt() {
        grantsBetween(900, 4_000);
        grantsBetween(4_700, 10_000);

        assertThat(tenSecondsWith(Fault.SLOW_DISK, 8_000).outageMillis()).isEqualTo(50);
        assertThat(tenSecondsWith(Fault.BY_HAND, 10_000).outageMillis()).isEqualTo(700);
        assertThat(tenSecondsWith(Fault.SLOW_DISK, 8_000, new Injection(Fault.PAUSE, 1, 3_990 * MILLI))
                        .outageMillis())
                .isEqualTo(700);
        leaders.add(4_750 * MILLI);
        assertThat(tenSecondsWith(Fault.SLOW_DISK, 8_000).outageMillis()).isEqualTo(700);
        assertThat(tenSecondsWith(Fault.SLOW_DISK, 8_000).unexplainedPauseMillis())
                .isEmpty();
    }

    @Test
    void anyGapWhileALinkIsCutIsItsOutageAndEveryLeaderChangeIsCounted() {
        grantsBetween(900, 4_000);
        grantsBetween(4_700, 10_000);
        Injection cut = Injection.of(PlacedFault.cutLink(2, 0), 1_000 * MILLI, 0);

        DrillResult result = tenSecondsWith(cut, 8_000);
        assertThat(result.outageMillis()).isEqualTo(700);
        assertThat(result.unexplainedPauseMillis()).isEmpty();
        assertThat(result.leaderChanges()).hasValue(0);
        assertThat(ReportJson.of(List.of(result))).contains("\"slot\" : 0", "\"peer\" : 2", "\"leaderChanges\" : 0");

        leaders.addAll(List.of(500 * MILLI, 2_000 * MILLI, 4_600 * MILLI));
        assertThat(tenSecondsWith(cut, 8_000).leaderChanges()).hasValue(2);
    }

    @Test
    void aSlowNetworkIsReportedWithItsDelayAndItsRateAndBlamesNoLockedKey() {
        grantsBetween(0, 1_000);
        for (long at = 1_250; at <= 8_000; at += 250) {
            held("a", at);
        }
        grantsBetween(8_050, 10_000);

        DrillResult result = tenSecondsWith(
                Injection.of(PlacedFault.slowNetwork(0, Duration.ofMillis(125)), 1_000 * MILLI, 0), 8_000);

        assertThat(result.outageMillis()).isEqualTo(250);
        assertThat(result.lockedKeys()).isEmpty();
        assertThat(DrillReportFormatter.TERMINAL.lines(result))
                .extracting(DrillReportFormatter.Line::name)
                .contains("outage ended after")
                .doesNotContain("first grant after");
        assertThat(DrillReportFormatter.TERMINAL.lines(result))
                .extracting(DrillReportFormatter.Line::value)
                .contains(
                        "the network between the leader and the other nodes is slow (125 ms each way), node 0",
                        "20 before the fault, 4 during it, 20 after it");
    }

    @Test
    void aLateGapThatOnlyTheUndoingEndsIsTheOutageOfTheFault() {
        grantsBetween(900, 4_000);
        grantsBetween(8_200, 10_000);

        DrillResult result = tenSecondsWith(Fault.SLOW_DISK, 8_000);

        assertThat(result.outageMillis()).isEqualTo(4_200);
        assertThat(result.undoneOutageMillis()).isEqualTo(50);
    }

    @Test
    void aLateGapThatNeverEndsIsAnOutageWithOneNumber() {
        grantsBetween(900, 4_000);

        DrillResult result = tenSecondsWith(Fault.SLOW_DISK, 8_000);

        assertThat(result.outageMillis()).isEqualTo(6_000);
        assertThat(result.undoneOutageMillis()).isEqualTo(6_000);
        assertThat(result.firstGrantMillis()).isEmpty();
    }

    @Test
    void theOutageThatAWakingLeaderCausesCountsInFullAndOnlyForTheRecovery() {
        grantsBetween(900, 1_000);
        grantsBetween(1_600, 8_000);
        grantsBetween(8_900, 10_000);

        DrillResult result = tenSecondsWith(Fault.PAUSE, 8_020);

        assertThat(result.outageMillis()).isEqualTo(600);
        assertThat(result.undoneOutageMillis()).isEqualTo(900);
    }

    @Test
    void pausesBeforeTheFaultAreNoOutage() {
        held("a", 0);
        held("a", 950);
        held("a", 1_010);
        held("a", 1_400);
        held("a", 1_800);

        assertThat(resultOfAFaultAt(1_000).outageMillis()).isEqualTo(400);
    }

    @Test
    void anOutageWithoutRecoveryLastsUntilTheEnd() {
        held("a", 900);

        DrillResult result = resultOfAFaultAt(1_000);

        assertThat(result.outageMillis()).isEqualTo(1_100);
        assertThat(result.firstGrantMillis()).isEmpty();
        assertThat(result.newLeaderMillis()).isEmpty();
    }

    @Test
    void eachContendedKeyHasItsOwnOutageAndFreshKeysCountOnlyOverall() {
        held("a", 900);
        held("b", 990);
        held("drill-fresh-1-1", 1_100);
        held("b", 1_300);
        held("a", 1_700);

        DrillResult result = resultOfAFaultAt(1_000);

        assertThat(result.keyOutageMillis()).containsOnlyKeys("a", "b");
        assertThat(result.keyOutageMillis().get("a")).isEqualTo(800);
        assertThat(result.keyOutageMillis().get("b")).isEqualTo(700);
        assertThat(result.outageMillis()).isEqualTo(400);
    }

    @Test
    void theNewLeaderIsTheFirstToReportLeadershipAfterTheFault() {
        held("a", 900);
        leaders.add(100 * MILLI);
        leaders.add(1_640 * MILLI);

        assertThat(resultOfAFaultAt(1_000).newLeaderMillis()).hasValue(640);
    }

    @Test
    void requestsAreCountedByTheirOutcome() {
        held("a", 900);
        acquire("a", 1_000, new Outcome.TimedOut());
        acquire("a", 1_010, new Outcome.Unknown());
        acquire("a", 1_020, new Outcome.NothingDone());

        DrillResult result = resultOfAFaultAt(1_000);

        assertThat(result.acquires())
                .containsEntry("granted", 1L)
                .containsEntry("timed out", 1L)
                .containsEntry("unknown", 1L)
                .containsEntry("not served", 1L);
        assertThat(result.releases()).containsEntry("released", 1L);
    }

    @Test
    void grantsAreCountedByTenthsOfASecond() {
        held("a", 10);
        held("a", 20);
        held("a", 150);

        DrillResult result = resultOfAFaultAt(1_000);

        assertThat(result.grantsPerTenth()).startsWith(2, 1, 0).hasSize(21);
        assertThat(result.faultTenth()).isEqualTo(10);
    }

    @Test
    void aDuplicateTokenIsDetectedAndShownInBothReports() {
        held("a", 900);
        token--;
        held("a", 1_500);

        DrillResult result = resultOfAFaultAt(1_000);

        assertThat(result.verdict()).isEqualTo(DrillVerdict.WRONG);
        assertThat(result.count(Rule.TOKEN_TWICE)).isPositive();
        assertThat(ReportHtml.of(List.of(result), Instant.EPOCH, DrillReportFormatter.TERMINAL))
                .contains("A token used twice", "token 1");
        assertThat(ReportJson.of(List.of(result))).contains("token_twice", "\"sound\" : false");
    }

    @Test
    void aDrillWithMoreOperationsThanCanBeCheckedIsMeasuredToItsEndAndNotCalledWrong() {
        for (int at = 0; at < 2_000; at += 10) {
            held("a", at < 1_000 ? at : at + 390);
        }
        BoundedHistory few = new BoundedHistory(5);
        operations.forEach(each -> {
            few.accept(Operation.open(each.id(), each.client(), each.request(), each.callNanos()));
            few.accept(each);
        });

        DrillResult result = resultOfAFaultAt(1_000, few.history());

        assertThat(result.outageMillis()).isEqualTo(400);
        assertThat(result.firstGrantMillis()).hasValue(390);
        assertThat(result.keyOutageMillis()).containsEntry("a", 400.0);
        assertThat(result.acquires()).containsEntry("granted", 200L);
        assertThat(result.verdict()).isEqualTo(DrillVerdict.UNCHECKED);
        assertThat(DrillReportFormatter.TERMINAL.lines(result))
                .isNotEmpty()
                .noneMatch(DrillReportFormatter.Line::isBad);
        assertThat(ReportHtml.of(List.of(result), Instant.EPOCH, DrillReportFormatter.TERMINAL))
                .contains("not everything could be checked", "5; 395 later operations were not recorded")
                .doesNotContain("did not behave correctly");
        assertThat(ReportJson.of(List.of(result))).contains("\"sound\" : false", "\"verdict\" : \"unchecked\"");
    }

    @Test
    void severalDrillsGetTheWorstVerdict() {
        assertThat(DrillVerdict.of(List.of(DrillStories.withoutViolations(), DrillStories.unchecked())))
                .isEqualTo(DrillVerdict.UNCHECKED);
        assertThat(DrillVerdict.of(List.of(DrillStories.withViolation(), DrillStories.unchecked())))
                .isEqualTo(DrillVerdict.WRONG);
        assertThat(DrillVerdict.of(List.of(DrillStories.withoutViolations()))).isEqualTo(DrillVerdict.SOUND);
    }

    @Test
    void anUnobservedQueueOrderIsReportedAsUnknown() {
        held("a", 900);

        assertThat(DrillReportFormatter.TERMINAL.lines(resultOfAFaultAt(1_000)))
                .filteredOn(line -> line.id().equals("after"))
                .singleElement()
                .satisfies(line -> assertThat(line.value()).startsWith("unknown"));
    }

    @Test
    void reportsStateTheirMethodAndMarginOfError() {
        held("a", 900);
        List<DrillResult> results = List.of(resultOfAFaultAt(1_000));

        assertThat(ReportHtml.of(results, Instant.EPOCH, DrillReportFormatter.TERMINAL))
                .contains("No violations.", "150 ms", "<svg");
        assertThat(ReportJson.of(results)).contains("150 ms", "\"sound\" : true", "\"fault\" : \"sigkill\"");
    }

    @Test
    void severalRunsAreSummarizedByMedianAndRange() {
        List<DrillResult> runs = List.of(runWithAnOutageOf(400), runWithAnOutageOf(900), runWithAnOutageOf(500));

        assertThat(DrillReportFormatter.TERMINAL.summary(runs))
                .contains(
                        new DrillReportFormatter.Line("runs", "runs", "3"),
                        new DrillReportFormatter.Line("medianoutage", "median outage", "500 ms (400 ms to 900 ms)"),
                        new DrillReportFormatter.Line("violations", "total violations", "0"));
        assertThat(ReportHtml.of(runs, Instant.EPOCH, DrillReportFormatter.TERMINAL))
                .contains("500 ms (400 ms to 900 ms)");
        assertThat(ReportJson.of(runs)).contains("\"median\" : 500.0");
    }

    @Test
    void theMedianOfAnEvenNumberOfRunsLiesBetweenTheMiddleTwo() {
        assertThat(Median.of(List.of(4.0, 1.0, 2.0, 9.0))).isEqualTo(new Median(1, 3, 9));
    }

    @Test
    void aRunThatNeverHadANewLeaderIsLongerThanAnyOther() {
        List<DrillResult> runs = List.of(runWithAnOutageOf(400), runWithAnOutageOf(500));

        assertThat(DrillReportFormatter.TERMINAL.summary(runs))
                .contains(new DrillReportFormatter.Line(
                        "medianleader", "median new leader after", "never (never to never)"));
        assertThat(ReportJson.of(runs))
                .contains("\"median\" : null", "\"newLeaderMillis\" : null", "\"undoneTenth\" : null");
    }

    @Test
    void aSingleRunNeedsNoSummary() {
        assertThat(DrillReportFormatter.TERMINAL.summary(List.of(runWithAnOutageOf(400))))
                .isEmpty();
    }

    @Test
    void aGapAfterTheFaultIsUndoneIsASeparateOutage() {
        for (int at : List.of(900, 1_300, 1_400, 1_500, 1_900)) {
            held("a", at);
        }

        Injection injection = new Injection(Fault.CUT, 0, 1_000 * MILLI).undoneAt(1_450 * MILLI);
        DrillResult result = new Measurements(
                        History.of(operations), counts(), 1_450 * MILLI, 2_000 * MILLI, injection, leaders)
                .result(LOST_QUEUE);

        assertThat(result.outageMillis()).isEqualTo(400);
        assertThat(result.undoneOutageMillis()).isEqualTo(400);
        assertThat(result.firstGrantMillis()).hasValue(300);
        assertThat(result.undoneTenth()).hasValue(14);
        assertThat(DrillReportFormatter.TERMINAL.lines(result))
                .contains(new DrillReportFormatter.Line("undone", "outage during recovery", "400 ms"));
        assertThat(ReportJson.of(List.of(result))).contains("\"undoneTenth\" : 14");
        assertThat(ReportHtml.of(List.of(result), Instant.EPOCH, DrillReportFormatter.TERMINAL))
                .contains("stroke=\"#2b9149\"", "undone at the green");
    }

    @Test
    void theOutageAfterUndoingExcludesTheOutageOfTheFault() {
        held("a", 900);
        for (int at = 1_700; at <= 2_000; at += 50) {
            held("a", at);
        }

        DrillResult result = new Measurements(
                        History.of(operations),
                        counts(),
                        1_600 * MILLI,
                        2_000 * MILLI,
                        new Injection(Fault.CUT, 0, 1_000 * MILLI).undoneAt(1_600 * MILLI),
                        leaders)
                .result(LOST_QUEUE);

        assertThat(result.outageMillis()).isEqualTo(800);
        assertThat(result.undoneOutageMillis()).isEqualTo(50);
    }

    @Test
    void aKeyCountsAsLockedIfItHadWaitersButNoGrantForALease() {
        DrillResult result = runInWhichAKeyIsGrantedAgainAt(3_950);

        assertThat(result.keyOutageMillis().get("idle")).isGreaterThan(3_000);
        assertThat(result.lockedKeys()).hasValue(1);
        assertThat(DrillReportFormatter.TERMINAL.lines(result))
                .contains(new DrillReportFormatter.Line("locked", "keys locked for a whole lease", "1"));
        assertThat(runInWhichAKeyIsGrantedAgainAt(3_800).lockedKeys()).hasValue(0);
    }

    @Test
    void aRunWithALongOutageIsLeftOutOfTheShareThatLeftAKeyLocked() {
        List<DrillResult> runs =
                new ArrayList<>(List.of(runInWhichAKeyIsGrantedAgainAt(3_950), runInWhichAKeyIsGrantedAgainAt(1_300)));
        operations.clear();
        held("a", 900);
        held("a", 4_000);
        runs.add(resultOfAFaultAt(1_000));

        assertThat(runs.getLast().lockedKeys()).isEmpty();
        assertThat(DrillReportFormatter.TERMINAL.summary(runs))
                .contains(new DrillReportFormatter.Line("runslocked", "runs that left a key locked", "1 of 2"));
        assertThat(ReportJson.of(runs))
                .contains("\"runsWithLockedKeys\" : 1", "\"runsJudgedForLockedKeys\" : 2", "\"lockedKeys\" : null");
    }

    /**
     * Builds a run in which the cluster serves again at 1,200 ms. From then on a worker waits for "a", while "idle" is
     * not requested for a long time.
     */
    private DrillResult runInWhichAKeyIsGrantedAgainAt(long millis) {
        operations.clear();
        held("a", 900);
        held("idle", 910);
        for (int at = 1_200; at <= 4_000; at += 100) {
            held("drill-fresh-1-" + at, at);
        }
        operations.add(new Operation(
                operations.size() + 1,
                "w",
                new Request.Acquire(KeySet.of(Key.of("a")), 1, 10_000 * MILLI, LEASE_NANOS),
                1_200 * MILLI,
                millis * MILLI,
                new Outcome.Granted(++token)));
        held("idle", 4_100);
        return resultOfAFaultAt(1_000);
    }

    private DrillResult runWithAnOutageOf(int millis) {
        operations.clear();
        held("a", 1_000);
        for (int at = 1_000 + millis; at < 2_000; at += 100) {
            held("a", at);
        }
        return resultOfAFaultAt(1_000);
    }

    private DrillResult resultOfAFaultAt(long millis) {
        return resultOfAFaultAt(millis, History.of(operations));
    }

    private DrillResult resultOfAFaultAt(long millis, History history) {
        Injection injection = new Injection(Fault.SIGKILL, 0, millis * MILLI);
        return new Measurements(history, counts(), 2_000 * MILLI, 2_000 * MILLI, injection, leaders).result(LOST_QUEUE);
    }

    /** Measures a drill whose first fault begins after one second. */
    private DrillResult tenSecondsWith(Fault fault, long undoneMillis, Injection... others) {
        return tenSecondsWith(new Injection(fault, 0, 1_000 * MILLI), undoneMillis, others);
    }

    private DrillResult tenSecondsWith(Injection begun, long undoneMillis, Injection... others) {
        Injection injection = begun.undoneAt(undoneMillis * MILLI);
        return new Measurements(
                        History.of(operations), counts(), undoneMillis * MILLI, 10_000 * MILLI, injection, leaders)
                .result(LOST_QUEUE, List.of(others));
    }

    private void grantsBetween(long firstMillis, long lastMillis) {
        for (long at = firstMillis; at <= lastMillis; at += 50) {
            held("a", at);
        }
    }

    private OperationCounts counts() {
        OperationCounts counts = new OperationCounts(0, 1);
        operations.forEach(counts);
        return counts;
    }

    /** Adds a grant at this instant, followed at once by its release. */
    private void held(String key, long atMillis) {
        token++;
        acquire(key, atMillis, new Outcome.Granted(token));
        long called = atMillis * MILLI + 1;
        operations.add(new Operation(
                operations.size() + 1,
                "w",
                new Request.Release(KeySet.of(Key.of(key)), token),
                called,
                called + 1,
                new Outcome.Released()));
    }

    private void acquire(String key, long returnMillis, Outcome outcome) {
        operations.add(new Operation(
                operations.size() + 1,
                "w",
                new Request.Acquire(KeySet.of(Key.of(key)), 1, 10_000 * MILLI, LEASE_NANOS),
                returnMillis * MILLI - 1,
                returnMillis * MILLI,
                outcome));
    }
}
