package io.ticketing.app.cli.inspect.monitor;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.ByteString;
import io.ticketing.app.operations.analysis.incidents.IncidentCodec;
import io.ticketing.app.operations.analysis.incidents.IncidentLister;
import io.ticketing.app.operations.analysis.incidents.WatchedTime;
import io.ticketing.app.operations.analysis.journal.Sight;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.settings.names.NameRow;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.testing.ScriptedLocks;
import io.ticketing.observer.JournalRules;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.ConnectionRefusal;
import io.ticketing.observer.proto.IncidentEntry;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.JournalEntry.KindCase;
import io.ticketing.observer.proto.Mode;
import io.ticketing.observer.proto.NamedHost;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import io.ticketing.observer.proto.Row;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what monitors write to the journal of a scripted server, and how they go on from it, in virtual time. */
class MonitorJournalTest {
    private static final String KEY = "payment:settle";
    private static final String PAYMENTS_ALERT = "ticketing_incident{subject=\"payment:*\",team=\"Payments\"} 1.0";
    private static final int REPORTS = 1;
    private static final int SHOP = 2;
    private static final int APP = 3;
    private static final NameTable NAMES =
            new NameTable(List.of(host(REPORTS, "Reports"), host(SHOP, "Shop"), host(APP, "App")));

    private final ScriptedLocks locks = new ScriptedLocks(7_200 * SECOND);
    private final AtomicReference<Journal> journal =
            new AtomicReference<>(Journal.of(new ClockMapping(0, SimulatedMonitor.wallMillisAt(0)), List.of()));
    private final List<SimulatedMonitor> running = new ArrayList<>();
    private final List<Consumer<SimulatedMonitor>> history = new ArrayList<>();
    private Consumer<SimulatedMonitor> setup = each -> each.names = NAMES;
    private SimulatedMonitor monitor = start();

    private static NameRow host(int number, String team) {
        return new NameRow("", "10.0.3." + number + "/32", new Service("service" + number, team, "", ""));
    }

    private SimulatedMonitor start() {
        SimulatedMonitor started = new SimulatedMonitor(locks.script.now, false, IncidentLog::new, journal);
        setup.accept(started);
        running.add(started);
        return started;
    }

    private SimulatedMonitor startBuiltIn() {
        SimulatedMonitor builtIn = new SimulatedMonitor(locks.script.now, false, FindingLog::new, journal);
        builtIn.beBuiltIn();
        running.add(builtIn);
        return builtIn;
    }

    /** Gives the next monitors a table with which the key has the pattern payment:*. The built-in monitor has no table. */
    private void setUpForPayments(boolean hasToken) {
        setup = each -> {
            each.names =
                    new NameTable(List.of(new NameRow("payment:", "", new Service("payments", "Payments", "", ""))));
            each.declare(each.names);
            each.beOperators(hasToken);
        };
    }

    private void deliver(List<Key> gone) {
        Signal events = new Signal.Events(locks.script.take(), 0);
        List<ReportedKey> keys = List.of(locks.keys());
        long nowNanos = locks.script.now;
        Consumer<SimulatedMonitor> step = each -> {
            each.nowNanos = nowNanos;
            each.receive(events);
            each.receive(new Signal.Delta(keys, gone, keys.size(), 0, nowNanos));
        };
        history.add(step);
        running.forEach(step);
    }

    private void pass(int seconds) {
        for (int second = 0; second < seconds; second++) {
            locks.after(1);
            deliver(List.of());
            running.forEach(each -> each.report(Sight.COMPLETE));
        }
    }

    private void release() {
        locks.release(KEY);
        deliver(List.of(Key.of(KEY)));
    }

    private void work() {
        for (int hold = 0; hold < 40; hold++) {
            locks.hold(REPORTS, KEY);
            pass(1);
            release();
        }
    }

    /** After ordinary holds, the reports hang, and 40 requests of the shop time out in 80 s. */
    private void hang() {
        work();
        locks.hold(REPORTS, KEY);
        timeOut(SHOP, 80);
    }

    private void timeOut(int client, int seconds) {
        for (int request = 0; request < seconds / 2; request++) {
            locks.queue(client, KEY);
            pass(2);
            locks.timeOut(KEY);
        }
    }

    private List<IncidentEntry> incidents() {
        return monitor.stored(KindCase.INCIDENT).stream()
                .map(JournalEntry::getIncident)
                .toList();
    }

    private IncidentEntry incident() {
        assertThat(incidents()).hasSize(1);
        return incidents().getFirst();
    }

    @Test
    void anEndedIncidentKeepsItsTeamItsCulpritItsCauseAndAllItsFailures() {
        hang();
        assertThat(incident().getEndedMillis()).isZero();
        timeOut(SHOP, 400);
        release();
        pass(500);

        IncidentEntry incident = incident();
        assertThat(incident.getSubject()).isEqualTo(KEY);
        assertThat(incident.getTeam()).isEqualTo("Shop");
        assertThat(incident.getCulpritsList())
                .extracting(NamedHost::getHost, NamedHost::getService, NamedHost::getTeam)
                .containsExactly(tuple("10.0.3.1", "service1", "Reports"));
        assertThat(incident.getSufferersList()).extracting(NamedHost::getTeam).containsExactly("Shop");
        assertThat(incident.getCause().getKind()).isEqualTo("hanging-holder");
        assertThat(incident.getFailed()).isEqualTo(240);
        assertThat(incident.getEndedMillis()).isGreaterThan(incident.getLastMillis());
    }

    @Test
    void anIncidentThatMovesToAnotherTeamIsOneEntryThatIsOpenExactlyWhileItsAlertIs() {
        work();
        locks.hold(REPORTS, KEY);
        for (int round = 0; round < 500; round++) {
            if (round < 220) {
                timeOut(round < 40 ? SHOP : APP, 2);
            } else if (round == 220) {
                release();
            } else {
                pass(2);
            }
            assertThat(incidents().stream()
                            .filter(incident -> incident.getEndedMillis() == 0)
                            .map(incident -> "ticketing_incident{subject=\"%s\",team=\"%s\"} 1.0"
                                    .formatted(incident.getSubject(), incident.getTeam())))
                    .isEqualTo(monitor.samples("ticketing_incident{"));
        }

        assertThat(incident().getFailed()).isEqualTo(220);
        assertThat(incident().getSufferersList()).extracting(NamedHost::getTeam).containsExactly("App", "Shop");
    }

    @Test
    void aWarningIsOneEntryFromItsBeginningToItsEnd() {
        hang();
        assertThat(monitor.stored(KindCase.WARNING))
                .extracting(
                        entry -> entry.getWarning().getKind(),
                        entry -> entry.getWarning().getUntilMillis())
                .containsExactly(tuple("hanging-holder", 0L));

        release();
        pass(500);

        assertThat(monitor.stored(KindCase.WARNING))
                .singleElement()
                .satisfies(entry -> assertThat(entry.getWarning().getUntilMillis())
                        .isGreaterThan(entry.getWarning().getSinceMillis()));
    }

    @Test
    void theDiagnosisNamesTheHoldToReleaseAndIsNotRenewedByABlindMonitor() {
        hang();
        JournalEntry seen = monitor.stored(KindCase.DIAGNOSIS).getFirst();
        assertThat(seen.getDiagnosis().getFindings(0).getStep().getHolds(0).getFencingToken())
                .isEqualTo(locks.keys()[0].holder().fencingToken());

        monitor.pass(locks, 20, Sight.BLIND);

        assertThat(monitor.stored(KindCase.DIAGNOSIS)).containsExactly(seen);
    }

    @Test
    void timeInWhichTheMonitorWasBlindIsNotWatched() {
        pass(60);
        monitor.pass(locks, 120, Sight.BLIND);
        pass(60);

        assertThat(WatchedTime.of(journal.get()).periods())
                .extracting(period -> (period.untilNanos() - period.sinceNanos()) / SECOND)
                .containsExactly(50L, 50L);
    }

    @Test
    void anOutageIsAnIncidentAndCountsAsWatched() {
        pass(10);
        monitor.receive(new Signal.Lost(HostPort.DEFAULT, Problem.verbatim("gone"), monitor.nowNanos));
        for (int second = 0; second < 200; second++) {
            monitor.nowNanos += SECOND;
            monitor.report(Sight.BLIND);
        }

        assertThat(incident().getCause().getKind()).isEqualTo("unreachable");
        assertThat(WatchedTime.of(journal.get()).gaps(7_205 * SECOND, monitor.nowNanos))
                .isEmpty();
    }

    /** The new monitor has no history, so all that it knows of the past is from the journal. */
    private void restartAfter(Runnable away) {
        pass(1);
        running.remove(monitor);
        away.run();
        deliver(List.of());
        monitor = start();
        pass(1);
    }

    private void restartWithHistoryAfter(Runnable away) {
        pass(1);
        running.remove(monitor);
        away.run();
        readHistory();
        pass(1);
    }

    private void readHistory() {
        monitor = new SimulatedMonitor(7_200 * SECOND, false, IncidentLog::new, journal);
        setup.accept(monitor);
        monitor.readJournal();
        history.forEach(step -> step.accept(monitor));
        running.add(monitor);
    }

    private List<String> changes() {
        return monitor.log
                .toString()
                .lines()
                .map(line -> line.split(" ", -1)[1])
                .toList();
    }

    @Test
    void aRestartedMonitorGoesOnWithItsIncidentAndDoesNotPageAgain() {
        hang();
        JournalEntry before = monitor.stored(KindCase.INCIDENT).getFirst();
        List<String> alert = monitor.samples("ticketing_incident{");

        restartAfter(() -> pass(3));
        for (int round = 0; round < 200; round++) {
            assertThat(monitor.samples("ticketing_incident{")).isEqualTo(alert);
            assertThat(incident().getQuiet()).isFalse();
            timeOut(SHOP, 2);
        }
        assertThat(changes()).isEmpty();
        release();
        pass(500);

        assertThat(changes()).containsExactly("changed", "ended");
        assertThat(monitor.stored(KindCase.INCIDENT).getFirst().getId()).isEqualTo(before.getId());
        assertThat(incident())
                .returns(before.getIncident().getSinceMillis(), IncidentEntry::getSinceMillis)
                .returns(before.getIncident().getCulpritsList(), IncidentEntry::getCulpritsList)
                .returns("hanging-holder", entry -> entry.getCause().getKind());
        // Without a history, the failures since the last version of the entry are lost.
        assertThat(incident().getFailed()).isBetween(225L, 240L);
        assertThat(monitor.stored(KindCase.WARNING)).hasSize(1);
    }

    @Test
    void aRestartedMonitorReportsFromTheJournalWhileItReadsTheHistory() {
        hang();
        List<String> alerts = new ArrayList<>(monitor.samples("ticketing_incident{"));
        alerts.addAll(monitor.samples("ticketing_finding{"));
        running.remove(monitor);

        monitor = start();
        monitor.setLoadingHistory();
        monitor.pass(locks, 1, Sight.FROM_JOURNAL);

        assertThat(monitor.samples("ticketing_")).containsAll(alerts).contains("ticketing_monitor_observing 1.0");
        assertThat(monitor.pages.findings())
                .containsSubsequence("OPEN", "payment:settle", "Shop", "10.0.3.1", "team Reports");
        monitor.pass(locks, 60, Sight.FROM_JOURNAL);
        assertThat(WatchedTime.of(journal.get()).periods()).hasSize(1);
        assertThat(WatchedTime.of(journal.get()).includes(monitor.nowNanos)).isTrue();
    }

    @Test
    void theHistoryGivesAnOpenIncidentTheFailuresOfTheTimeAway() {
        hang();
        restartWithHistoryAfter(() -> timeOut(SHOP, 200));
        timeOut(SHOP, 20);
        release();
        pass(500);

        assertThat(changes()).containsExactly("changed", "ended");
        // The journal's count is up to a slice older than its entry.
        assertThat(incident().getFailed()).isBetween(145L, 153L);
    }

    @Test
    void anIncidentWhoseEndTheHistoryShowsEndsAtOnce() {
        hang();
        restartWithHistoryAfter(() -> {
            timeOut(SHOP, 100);
            release();
            pass(600);
        });

        assertThat(incident().getEndedMillis()).isPositive();
        assertThat(incident().getLastMillis() - incident().getSinceMillis()).isGreaterThan(160_000);
        assertThat(changes()).containsExactly("ended");
    }

    @Test
    void troubleThatEndedAndCameBackWhileTheMonitorWasAwayIsANewPage() {
        hang();
        running.clear();
        release();
        pass(900);
        work();
        locks.hold(REPORTS, KEY).disconnect(KEY);
        timeOut(SHOP, 120);
        SimulatedMonitor live = start();
        live.setLoadingHistory();
        live.pass(locks, 2, Sight.READING_HISTORY);
        running.clear();

        readHistory();
        monitor.takeOverFrom(live);
        timeOut(SHOP, 2);

        assertThat(live.log.toString().lines().map(line -> line.split(" ", -1)[1]))
                .containsExactly("ended", "began");
        assertThat(incidents())
                .extracting(incident -> incident.getEndedMillis() > 0)
                .containsExactly(true, false);
    }

    @Test
    void aMonitorThatDiesAsItWritesAnIncidentLeavesThePageToTheNext() {
        work();
        locks.hold(REPORTS, KEY);
        while (incidents().isEmpty()) {
            locks.queue(SHOP, KEY);
            pass(1);
            locks.timeOut(KEY);
        }
        running.clear();

        restartAfter(() -> pass(3));

        assertThat(changes()).containsExactly("began");
    }

    @Test
    void theFiguresOfAnIncidentStayAsTheyWereWhenItsHarmStopped() {
        work();
        locks.hold(REPORTS, KEY);
        IntStream.range(20, 25).forEach(owner -> locks.queue(owner, KEY));
        pass(450);
        IntStream.range(0, 5).forEach(_ -> locks.release(KEY));
        release();
        pass(50);
        IncidentEntry atTheEnd = incident();

        pass(600);

        assertThat(incident())
                .returns(atTheEnd.getHarm(), IncidentEntry::getHarm)
                .returns(atTheEnd.getWaitedNanos(), IncidentEntry::getWaitedNanos)
                .returns(atTheEnd.getLastMillis(), IncidentEntry::getLastMillis);
        assertThat(atTheEnd.getWaitedNanos()).isGreaterThan(450 * SECOND);
    }

    @Test
    void anEndedIncidentTellsOfTheWorstMomentOfItsCause() {
        work();
        locks.hold(REPORTS, KEY);
        for (int request = 0; request < 14; request++) {
            locks.queue(SHOP, KEY);
        }
        pass(90);
        for (int gone = 0; gone < 12; gone++) {
            locks.timeOut(KEY);
        }
        pass(120);
        locks.release(KEY).release(KEY);
        release();
        pass(600);

        assertThat(new IncidentCodec(journal.get().clock())
                        .decode(monitor.stored(KindCase.INCIDENT).getFirst())
                        .cause())
                .map(cause -> cause.evidence().get("waiting").intValue())
                .contains(14);
    }

    @Test
    void aCriticalFindingThatTheHistoryShowsAgainDoesNotPageAgain() {
        locks.script.leaseSeconds = 1;
        locks.script.granted(REPORTS, 9_000, KEY);
        pass(2);
        locks.script.expired(REPORTS, 9_000, 2_000, KEY).granted(SHOP, 9_001, KEY);
        locks.script.released(MatrixRow.R2, SHOP, 9_001, 0, KEY);
        pass(1);
        locks.script.releaseRequested(REPORTS, 9_000, KEY).notCurrent(REPORTS, 9_000, KEY);
        pass(15);
        assertThat(monitor.log.toString()).containsOnlyOnce(" CRITICAL ");

        restartWithHistoryAfter(() -> pass(3));
        pass(20);

        assertThat(changes()).isEmpty();
        assertThat(incident().getCritical()).isTrue();
        assertThat(incident().getEndedMillis()).isZero();
    }

    @Test
    void aRestartedMonitorGoesOnWithALockOutUntilRequestsAreSteadyAgain() {
        String lockOut = "ticketing_finding{cause=\"lock-out\",kind=\"stalled\"";
        NodeFigures.Builder figures = NodeFigures.newBuilder().setRole(Role.ROLE_SINGLE);
        figures.addRowCountsBuilder().setRow(Row.ROW_A1);
        figures.addRecentRefusalsBuilder().setHost("10.0.3.1").setReason(ConnectionRefusal.CONNECTION_REFUSAL_TOKEN);
        connect();
        work();
        report(figures, 30, 1, 0);
        report(figures, 60, 0, 1);
        List<String> alert = monitor.samples(lockOut);
        assertThat(alert).singleElement().asString().contains("critical");

        restartAfter(() -> pass(3));
        connect();
        for (int second = 0; second < 400; second++) {
            report(figures, 1, 0, 1);
            assertThat(monitor.samples(lockOut)).isEqualTo(alert);
        }
        assertThat(monitor.log.toString()).doesNotContain(" began ", " CRITICAL ", " ended ");

        report(figures, 15, 1, 0);
        assertThat(monitor.samples(lockOut)).isEmpty();
    }

    private void connect() {
        Welcome welcome = Welcome.newBuilder().setMode(Mode.MODE_SINGLE).build();
        monitor.receive(new Signal.Connected(HostPort.DEFAULT.observerByConvention(), welcome));
        monitor.receive(new Signal.Snapshot(List.of(), 0, monitor.nowNanos));
    }

    /** Lets the server count this many requests and refused connections in each second. */
    private void report(NodeFigures.Builder figures, int seconds, int requests, int refusals) {
        for (int second = 0; second < seconds; second++) {
            long nowNanos = locks.script.now;
            long uptimeMillis = TimeUnit.NANOSECONDS.toMillis(nowNanos);
            long refused = figures.getConnectionsRefused() + refusals;
            figures.setUptimeMillis(uptimeMillis).setConnectionsRefused(refused);
            figures.getRecentRefusalsBuilder(0).setCount(refused).setLastUptimeMillis(uptimeMillis);
            figures.getRowCountsBuilder(0).setCount(figures.getRowCounts(0).getCount() + requests);
            figures.getClockBuilder()
                    .setMonotonicNanos(nowNanos)
                    .setWallMillis(SimulatedMonitor.wallMillisAt(nowNanos));
            monitor.receive(new Signal.Figures(figures.build(), nowNanos));
            pass(1);
        }
    }

    @Test
    void aPageWhoseLineWasLostIsPrintedAgainAfterARestart() {
        monitor.faults = Map.of(Fault.OUTPUT, "The pipe is broken.");
        hang();

        restartAfter(() -> pass(3));
        pass(1);
        assertThat(changes()).containsExactly("began");

        restartAfter(() -> pass(3));
        assertThat(changes()).isEmpty();
        assertThat(incident().getEndedMillis()).isZero();
    }

    @Test
    void whatEndedWhileTheMonitorWasAwayEndsOnceItHasSeenThatTheHarmIsGone() {
        hang();
        restartAfter(() -> {
            release();
            pass(600);
        });
        assertThat(incident().getQuiet()).isTrue();
        assertThat(monitor.stored(KindCase.WARNING))
                .allMatch(entry -> entry.getWarning().getUntilMillis() > 0);

        pass(280);
        assertThat(incident().getEndedMillis()).isZero();
        pass(40);

        assertThat(incident().getEndedMillis()).isPositive();
        assertThat(changes()).containsExactly("ended");
    }

    @Test
    void theLinkOfAMissedEndLeadsToTheTimeOfItsIncident() {
        hang();
        restartAfter(() -> {
            release();
            locks.after(7_200);
        });

        String at = monitor.log.toString().strip().replaceAll(".*&at=", "");
        assertThat(Instant.parse(URLDecoder.decode(at, StandardCharsets.UTF_8)).toEpochMilli())
                .isBetween(incident().getSinceMillis(), incident().getEndedMillis());
    }

    @Test
    void aSecondEntryWithTheSameSubjectDoesNotEndAResumedPage() {
        hang();
        restartAfter(() -> {
            JournalEntry first = monitor.stored(KindCase.INCIDENT).getFirst();
            JournalEntry second = first.toBuilder()
                    .setId("of another monitor")
                    .setIncident(first.getIncident().toBuilder().setTeam("App"))
                    .build();
            journal.set(journal.get().with(List.of(second)));
            timeOut(SHOP, 200);
        });
        timeOut(SHOP, 20);

        assertThat(changes()).doesNotContain("ended");
    }

    @Test
    void afterHoursAwayOnlyTheSameHoldIsTheSameIncident() {
        hang();
        restartAfter(() -> locks.after(7_200));
        assertThat(incident().getEndedMillis()).isZero();

        restartAfter(() -> {
            release();
            locks.after(7_200);
        });
        assertThat(incident().getEndedMillis()).isLessThan(SimulatedMonitor.wallMillisAt(monitor.nowNanos) - 7_000_000);
        hang();

        assertThat(incidents()).hasSize(2);
        assertThat(changes()).containsExactly("ended", "began");
    }

    @Test
    void aDelayThatHasPassedByItselfDoesNotPageAgainAfterARestart() {
        hang();
        release();
        pass(560);
        restartAfter(() -> pass(3));

        hang();

        assertThat(changes()).isEmpty();
        assertThat(incident().getEndedMillis()).isPositive();
    }

    @Test
    void troubleThatReturnsAfterARestartMustStayAwayForLonger() {
        hang();
        locks.disconnect(KEY);
        timeOut(SHOP, 60);
        release();
        pass(560);
        restartAfter(() -> pass(3));

        hang();

        assertThat(incidents()).hasSize(2);
        assertThat(incidents().getLast().getLongestPauseNanos()).isGreaterThan(500 * SECOND);
    }

    @Test
    void aStandbyDoesNotTakeUpWhatOnlyTheWriterHasAndEndsItWhenItTakesOver() {
        pass(10);
        monitor.standsBy = true;
        SimulatedMonitor cutOff = start();
        running.remove(cutOff);
        cutOff.receive(new Signal.Lost(HostPort.DEFAULT, Problem.verbatim("gone"), cutOff.nowNanos));
        for (int second = 0; second < 300; second++) {
            pass(1);
            cutOff.nowNanos = monitor.nowNanos;
            cutOff.report(Sight.BLIND);
        }
        assertThat(incident().getEndedMillis()).isZero();

        monitor.standsBy = false;
        pass(30);

        assertThat(incident().getEndedMillis()).isPositive();
        assertThat(changes()).isEmpty();
    }

    @Test
    void anIncidentThatTheOtherSideOfAPartitionHasWrittenTooIsListedOnce() {
        hang();
        JournalEntry own = monitor.stored(KindCase.INCIDENT).getFirst();
        journal.set(journal.get()
                .with(List.of(own.toBuilder().setId("of the other side").build())));

        timeOut(SHOP, 4);

        assertThat(IncidentLister.of(journal.get(), monitor.nowNanos).incidents())
                .extracting(row -> row.incident().id())
                .containsExactly(own.getId());
    }

    @Test
    void theEndOfAPageThatTheBuiltInMonitorSawIsPrintedOnceWhenItsMonitorIsBack() {
        hang();
        restartAfter(() -> {
            SimulatedMonitor builtIn = startBuiltIn();
            timeOut(SHOP, 20);
            release();
            pass(600);
            assertThat(incident().getEndedMillis()).isPositive();
            running.remove(builtIn);
        });
        assertThat(changes()).containsExactly("ended");

        restartAfter(() -> pass(3));
        assertThat(changes()).isEmpty();
    }

    @Test
    void anIncidentOfTheBuiltInMonitorDoesNotPageThroughOneThatDeclaresItsKeyAMarker() {
        running.clear();
        monitor = startBuiltIn();
        hang();
        running.clear();

        monitor = start();
        monitor.names = new NameTable(List.of(NameRow.declaring(KEY, Expectation.of(KeyUse.MARKER))));
        monitor.declare(monitor.names);
        pass(40);

        assertThat(changes()).isEmpty();
        assertThat(incident().getEndedMillis()).isPositive();
    }

    @Test
    void aMonitorWithoutATokenKeepsItsAlertThroughARestartBesideABuiltInOneThatGroupsOtherwise() {
        running.clear();
        startBuiltIn();
        setUpForPayments(false);
        monitor = start();
        hang();
        assertThat(incident().getSubject()).isEqualTo(KEY);
        assertThat(monitor.samples("ticketing_incident{")).containsExactly(PAYMENTS_ALERT);

        restartWithHistoryAfter(() -> timeOut(SHOP, 4));

        for (int round = 0; round < 100; round++) {
            assertThat(monitor.samples("ticketing_incident{")).containsExactly(PAYMENTS_ALERT);
            timeOut(SHOP, 2);
        }
        assertThat(changes()).doesNotContain("ended").containsOnlyOnce("began");
    }

    @Test
    void aMonitorThatTakesOverFromTheBuiltInOneGoesOnWithItsEntryAndPagesOnceUnderItsOwnSubject() {
        running.clear();
        monitor = startBuiltIn();
        hang();
        String id = monitor.stored(KindCase.INCIDENT).getFirst().getId();
        setUpForPayments(true);

        restartAfter(() -> pass(1));
        timeOut(SHOP, 200);

        assertThat(changes()).containsOnlyOnce("began");
        assertThat(monitor.stored(KindCase.INCIDENT))
                .extracting(JournalEntry::getId)
                .containsExactly(id);
        assertThat(incident().getSubject()).isEqualTo("payment:*");
        assertThat(incident().getFailed()).isBetween(135L, 140L);

        restartAfter(() -> {
            SimulatedMonitor builtIn = startBuiltIn();
            timeOut(SHOP, 100);
            running.remove(builtIn);
        });

        assertThat(changes()).isEmpty();
        assertThat(monitor.samples("ticketing_incident{")).containsExactly(PAYMENTS_ALERT);
    }

    @Test
    void twoIncidentsOfTheBuiltInMonitorAreOnePageIfTheirKeysShareANamedPrefix() {
        running.clear();
        monitor = startBuiltIn();
        hang();
        JournalEntry first = monitor.stored(KindCase.INCIDENT).getFirst();
        JournalEntry.Builder second = first.toBuilder().setId("of another key");
        second.getIncidentBuilder()
                .setSubject("payment:refund")
                .setKey(ByteString.copyFromUtf8("payment:refund"))
                .setPatterns(0, "payment:refund");
        setUpForPayments(true);

        restartAfter(() -> journal.set(journal.get().with(List.of(second.build()))));
        timeOut(SHOP, 60);

        assertThat(changes()).containsOnlyOnce("began").doesNotContain("ended");
        assertThat(monitor.samples("ticketing_incident{")).containsExactly(PAYMENTS_ALERT);
        assertThat(IncidentLister.of(journal.get(), monitor.nowNanos).incidents())
                .hasSize(1);
    }

    @Test
    void noEndIsPrintedForAnIncidentThatOnlyTheBuiltInMonitorHasSeen() {
        running.clear();
        monitor = startBuiltIn();
        hang();

        restartAfter(() -> {
            release();
            locks.after(7_200);
        });

        assertThat(changes()).isEmpty();
        assertThat(incident().getEndedMillis()).isPositive();
    }

    @Test
    void whatOnlyTheBuiltInMonitorHasFoundRaisesNoAlertThroughAMonitorWithoutAToken() {
        running.clear();
        monitor = startBuiltIn();
        hang();
        assertThat(monitor.samples("ticketing_finding{"))
                .singleElement()
                .asString()
                .contains("warning");
        assertThat(incident().getEndedMillis()).isZero();
        setUpForPayments(false);

        restartAfter(() -> pass(1));
        pass(2);

        assertThat(monitor.samples("ticketing_finding{")).noneMatch(sample -> sample.contains("warning"));
        assertThat(monitor.samples("ticketing_incident{")).isEmpty();
        assertThat(changes()).isEmpty();
    }

    @Test
    void aPageForADeclaredKeyGoesOnAfterTheBuiltInMonitorHasRenewedItsEntry() {
        running.clear();
        setup = each -> {
            each.names = new NameTable(List.of(NameRow.declaring(KEY, Expectation.of(KeyUse.MUTEX))));
            each.declare(each.names);
            // As with Prometheus alone, no line is noted as read.
            each.faults = Map.of(Fault.OUTPUT, "The pipe is broken.");
        };
        monitor = start();
        hang();
        List<String> alert = monitor.samples("ticketing_incident{");

        restartAfter(() -> {
            SimulatedMonitor builtIn = startBuiltIn();
            timeOut(SHOP, 60);
            running.remove(builtIn);
        });

        assertThat(monitor.samples("ticketing_incident{")).hasSize(1).isEqualTo(alert);
    }

    @Test
    void oneIncidentOfTheBuiltInMonitorIsTwoPagesIfItsKeysBelongToTwoServices() {
        running.clear();
        monitor = startBuiltIn();
        hang();
        setUpForPayments(true);

        restartAfter(() -> {
            JournalEntry written = monitor.stored(KindCase.INCIDENT).getFirst();
            JournalEntry.Builder joined = written.toBuilder();
            joined.getIncidentBuilder()
                    .setSubject("export:all")
                    .setKey(ByteString.copyFromUtf8("export:all"))
                    .addPatterns("export:all")
                    .addPatterns("payment:*");
            journal.set(journal.get().with(List.of(JournalRules.after(written, joined, written.getWrittenMillis()))));
        });
        timeOut(SHOP, 120);

        assertThat(monitor.samples("ticketing_incident{")).hasSize(2).contains(PAYMENTS_ALERT);
    }

    @Test
    void aBuiltInMonitorGoesOnWithTheNewerOfTwoEntriesWithOneSubject() {
        running.clear();
        monitor = startBuiltIn();
        hang();
        JournalEntry stale = monitor.stored(KindCase.INCIDENT).getFirst().toBuilder()
                .setId("of the other side")
                .build();
        timeOut(SHOP, 60);
        String newer = monitor.stored(KindCase.INCIDENT).getFirst().getId();
        setup = SimulatedMonitor::beBuiltIn;

        restartAfter(() -> journal.set(journal.get().with(List.of(stale))));
        timeOut(SHOP, 4);

        assertThat(IncidentLister.of(journal.get(), monitor.nowNanos).incidents())
                .extracting(row -> row.incident().id())
                .containsExactly(newer);
    }

    @ParameterizedTest
    @CsvSource({"false, false, true", "false, true, true", "true, true, true", "true, false, false"})
    void theBuiltInMonitorsDiagnosisStandsInForTheHistoryOnlyOfAnotherBuiltInOne(
            boolean wasBuiltIn, boolean isBuiltIn, boolean standsIn) {
        running.clear();
        monitor = wasBuiltIn ? startBuiltIn() : start();
        pass(10);
        Resumption resumption = new Resumption(isBuiltIn);

        for (int second = 0; second <= 5; second++) {
            resumption.follow(monitor.state(), monitor.nowNanos + second * SECOND);
        }

        assertThat(resumption.standsInAt(monitor.nowNanos + 5 * SECOND)).isEqualTo(standsIn);
    }

    @Test
    void twoMonitorsMakeOneIncidentAndStopWritingItAtItsEnd() {
        SimulatedMonitor second = start();
        second.standsBy = true;
        hang();
        assertThat(second.written).allMatch(JournalEntry::hasIncident).hasSizeLessThanOrEqualTo(1);
        monitor.standsBy = true;
        second.standsBy = false;
        timeOut(SHOP, 20);
        release();
        pass(500);
        monitor.written.clear();
        second.written.clear();
        pass(300);

        assertThat(incident().getEndedMillis()).isPositive();
        assertThat(monitor.stored(KindCase.WARNING)).hasSize(1);
        assertThat(running).allSatisfy(each -> {
            assertThat(each.written).noneMatch(entry -> entry.hasIncident() || entry.hasWarning());
            assertThat(each.log.toString()).containsOnlyOnce(" began ").containsOnlyOnce(" ended ");
        });
    }

    @Test
    void aMonitorThatStandsByDoesNotPageAgainAfterARestart() {
        running.addFirst(new SimulatedMonitor(locks.script.now, false, FindingLog::new, journal));
        running.getFirst().names = NAMES;
        monitor.standsBy = true;
        hang();
        assertThat(changes()).containsExactly("began");

        restartAfter(() -> timeOut(SHOP, 4));

        assertThat(changes()).isEmpty();
    }

    @Test
    void aHoldThatIsTooLongHasItsFindingAsSoonAsItPagesAlsoInTheFirstSeconds() {
        monitor.names = new NameTable(List.of(NameRow.declaring(KEY, Expectation.ofHold(Duration.ofSeconds(2)))));
        monitor.declare(monitor.names);
        locks.hold(REPORTS, KEY);
        for (int second = 0; second < 60 && incidents().isEmpty(); second++) {
            pass(1);
        }
        pass(2);

        assertThat(monitor.samples("ticketing_finding{")).hasSize(1);
    }
}
