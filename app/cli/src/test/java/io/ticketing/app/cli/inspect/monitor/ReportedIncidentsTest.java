package io.ticketing.app.cli.inspect.monitor;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.cli.inspect.ConsoleLinks;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.incidents.Incident;
import io.ticketing.app.operations.analysis.incidents.IncidentCodec;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.analysis.incidents.TestJournal;
import io.ticketing.app.operations.analysis.journal.Sight;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameRow;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.testing.ScriptedLocks;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests what the monitor's log, metrics and page say about an incident on a scripted server, in virtual time. */
class ReportedIncidentsTest {
    private static final long START_NANOS = 7_200 * SECOND;
    private static final String KEY = "payment:settle";
    private static final int REPORTS = 1;
    private static final int SHOP = 2;
    private static final int APP = 3;
    private static final String OF_SHOP = "ticketing_incident{subject=\"payment:settle\",team=\"Shop\"} 1.0";

    private final ScriptedLocks locks = new ScriptedLocks(START_NANOS);
    private SimulatedMonitor monitor = start(false, IncidentLog::new);

    private static SimulatedMonitor start(boolean json, Function<Printer, MonitorLog> kindOfLog) {
        SimulatedMonitor started = new SimulatedMonitor(START_NANOS, json, kindOfLog);
        started.names = new NameTable(List.of(host(REPORTS, "Reports"), host(SHOP, "Shop"), host(APP, "App")));
        return started;
    }

    private static NameRow host(int number, String team) {
        return new NameRow("", "10.0.3." + number + "/32", new Service("service" + number, team, "", ""));
    }

    private void pass(int seconds) {
        monitor.pass(locks, seconds, Sight.COMPLETE);
    }

    private void release() {
        locks.release(KEY);
        monitor.receive(locks.script, List.of(), List.of(Key.of(KEY)));
    }

    /** After 40 ordinary holds, the reports hang, and the shop's requests time out for 80 s. */
    private void hang() {
        for (int hold = 0; hold < 40; hold++) {
            locks.hold(REPORTS, KEY);
            pass(1);
            release();
        }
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

    private List<String> lines() {
        return monitor.log.toString().lines().toList();
    }

    @Test
    void aLineTellsWhoSuffersTheCulpritTheNextStepAndTheLink() {
        hang();
        release();
        pass(500);

        assertThat(lines())
                .satisfiesExactly(
                        line -> assertThat(line)
                                .containsPattern(
                                        "^\\S+Z began payment:settle \\(Shop\\) - The clients of payment:settle still ask for it")
                                .contains(
                                        "10.0.3.1",
                                        "belongs to the team Reports.",
                                        " ticketing://127.0.0.1:5225?incident&key=payment:settle&at="),
                        line -> assertThat(line)
                                .contains("Z changed payment:settle (Shop) - No harm to", "Its alert closes by"),
                        line -> assertThat(line).contains("Z ended payment:settle (Shop) - No harm to"));
        assertThat(monitor.samples("ticketing_incident")).isEmpty();
    }

    @Test
    void jsonLinesHaveTheSameFieldsFromTheBeginningToTheEnd() {
        monitor = start(true, IncidentLog::new);
        hang();
        release();
        pass(500);

        List<JsonNode> lines =
                lines().stream().map(JsonMapper.shared()::readTree).toList();
        assertThat(lines)
                .extracting(line -> line.get("change").asString())
                .containsExactly("began", "changed", "ended");
        assertThat(lines).allSatisfy(line -> {
            assertThat(line.propertyNames())
                    .containsExactly(
                            "time",
                            "change",
                            "subject",
                            "team",
                            "summary",
                            "advice",
                            "since",
                            "lastSeen",
                            "failed",
                            "cause",
                            "critical",
                            "culprits",
                            "culpritTeams",
                            "link");
            assertThat(line.toString()).contains("\"subject\":\"payment:settle\"", "\"team\":\"Shop\"");
            assertThat(Instant.parse(line.get("since").asString()))
                    .isBefore(Instant.parse(line.get("time").asString()));
        });
        assertThat(lines.getFirst().toString())
                .contains(
                        "\"cause\":\"hanging-holder\"",
                        "\"culprits\":[\"10.0.3.1\"]",
                        "\"culpritTeams\":[\"Reports\"]");
    }

    @Test
    void theAlertsLabelsStayWhileItsTextAndItsCauseChange() {
        hang();
        assertThat(monitor.samples("ticketing_incident{")).containsExactly(OF_SHOP);
        assertThat(monitor.samples("ticketing_incident_info"))
                .singleElement()
                .asString()
                .contains("cause=\"hanging-holder\"");

        locks.disconnect(KEY);
        timeOut(SHOP, 60);

        assertThat(monitor.samples("ticketing_incident{")).containsExactly(OF_SHOP);
        assertThat(monitor.samples("ticketing_incident_info"))
                .singleElement()
                .asString()
                .contains("cause=\"dead-holder\"");
        assertThat(monitor.log.toString())
                .containsOnlyOnce(" began ")
                .contains(" changed ")
                .doesNotContain(" ended ");
    }

    @Test
    void newFiguresAreANewSeriesOnceAMinuteAndNoLine() {
        hang();
        Set<String> texts = new HashSet<>();
        for (int round = 0; round < 12; round++) {
            timeOut(SHOP, 10);
            texts.addAll(monitor.samples("ticketing_incident_info"));
        }

        assertThat(texts).hasSizeBetween(2, 3);
        assertThat(lines()).hasSize(1);
    }

    @Test
    void thePageBeginsWithTheIncidentAndHasNoFencingToken() {
        hang();

        assertThat(monitor.pages.findings())
                .containsPattern("^Incidents that go on:\\s+OPEN .* payment:settle\\s+Team: +Shop")
                .contains("Hanging holder");
        assertThat(monitor.pages.findings() + monitor.samples("ticketing_incident") + monitor.log)
                .doesNotContainPattern("(?<![.\\d])" + locks.keys()[0].holder().fencingToken());
    }

    @Test
    void theIncidentGoesToAnotherTeamWhenOnlyThatOneStillSuffers() {
        hang();
        timeOut(APP, 60);
        assertThat(monitor.samples("ticketing_incident{")).containsExactly(OF_SHOP);

        timeOut(APP, 270);

        assertThat(monitor.samples("ticketing_incident{")).containsExactly(OF_SHOP.replace("Shop", "App"));
        assertThat(monitor.pages.findings()).contains("App, Shop");
        assertThat(lines())
                .satisfiesExactly(
                        line -> assertThat(line).contains("began payment:settle (Shop)"),
                        line -> assertThat(line)
                                .contains("changed payment:settle (Shop)", "several teams have suffered: ", "App"),
                        line -> assertThat(line).contains("ended payment:settle (Shop) - The team App suffers now"),
                        line -> assertThat(line).contains("began payment:settle (App)"));
    }

    @Test
    void thePageKeepsAnIncidentThatHasEnded() {
        hang();
        release();

        pass(500);

        assertThat(monitor.pages.findings())
                .containsPattern("Earlier incidents of the last hour:\\s+ENDED .* payment:settle")
                .containsOnlyOnce("Hanging holder");
    }

    @Test
    void aResumedPageThatComesBackToItsTeamBeginsAgain() {
        ServiceIncident rig = new ServiceIncident();
        JournalEntry.Builder entry =
                rig.journal.incident(KEY, IncidentRecord.State.OPEN, -10, 0).entries().getLast().toBuilder();
        entry.getIncidentBuilder().setTeam("Shop").addAnnounced("began");
        IncidentRecord record = new IncidentCodec(rig.now).decode(entry.build());
        Incident.Resumption resumed = new Incident.Resumption(List.of(), 0, false, Optional.of(entry.build()));

        for (int host : List.of(SHOP, APP, SHOP)) {
            Incident incident = new Incident(
                    record, Optional.empty(), List.of("10.0.3." + host), Optional.empty(), List.of(), true, resumed);
            rig.reported.update(List.of(incident), true, monitor.names, rig.now);
        }

        assertThat(rig.log.toString())
                .containsSubsequence(
                        "ended payment:* (Shop)",
                        "began payment:* (App)",
                        "ended payment:* (App)",
                        "began payment:* (Shop)");
    }

    @Test
    void aFindingGoesToAnotherTeamWhenItNoLongerConcernsItsOwn() {
        monitor = start(false, FindingLog::new);
        hang();

        monitor.names = new NameTable(List.of(host(REPORTS, "Finance")));
        timeOut(SHOP, 2);

        assertThat(monitor.samples("ticketing_finding{"))
                .singleElement()
                .asString()
                .contains("team=\"Finance\"");
        assertThat(monitor.log.toString())
                .containsSubsequence(
                        "ended hanging-holder payment:settle (Reports)",
                        "began hanging-holder payment:settle (Finance)");
    }

    @Test
    void noIncidentEndsUntilTheMonitorSeesTheLocksAgain() {
        hang();
        release();

        monitor.pass(locks, 500, Sight.BLIND);
        assertThat(monitor.samples("ticketing_incident{")).containsExactly(OF_SHOP);
        assertThat(monitor.log.toString()).doesNotContain(" ended ");

        pass(1);
        assertThat(monitor.log.toString()).containsOnlyOnce(" ended ");
    }

    @ParameterizedTest
    @EnumSource
    void whatTheMonitorHasLostShowsWithItsReasonUntilItIsBack(Fault fault) {
        monitor.faults = Map.of(fault, "This is why.");
        pass(1);
        assertThat(monitor.pages.findings()).contains("This is why.");
        assertThat(monitor.samples("ticketing_monitor_fault_info"))
                .containsExactly(
                        "ticketing_monitor_fault_info{lost=\"" + fault.id() + "\",reason=\"This is why.\"} 1.0");

        monitor.faults = Map.of();
        pass(1);
        assertThat(monitor.pages.findings() + monitor.samples("")).doesNotContain("This is why.");
    }

    private void overrun(int client, String key) {
        long token = 9_000 + 2L * client;
        locks.script.leaseSeconds = 1;
        locks.script.granted(client, token, key);
        pass(2);
        locks.script.expired(client, token, 2_000, key).granted(SHOP, token + 1, key);
        locks.script.released(MatrixRow.R2, SHOP, token + 1, 0, key);
        pass(1);
        locks.script.releaseRequested(client, token, key).notCurrent(client, token, key);
        pass(15);
    }

    @Test
    void onlyTheLineThatFirstTellsOfTwoHoldersSaysCritical() {
        hang();
        release();

        overrun(REPORTS, KEY);
        overrun(APP, KEY);

        assertThat(lines())
                .filteredOn(line -> line.contains("A key had two holders"))
                .hasSizeGreaterThan(1);
        assertThat(lines())
                .filteredOn(line -> line.contains(" CRITICAL "))
                .singleElement()
                .asString()
                .contains(" changed ");
    }

    @Test
    void twoHoldersInAnotherPatternOfTheIncidentSayCriticalAgain() {
        monitor.declare(new NameTable(List.of(new NameRow("payment:", "", new Service("payments", "Shop", "", "")))));
        pass(10);

        overrun(REPORTS, KEY);
        overrun(APP, "payment:refund:7:card");

        assertThat(lines())
                .filteredOn(line -> line.contains(" CRITICAL "))
                .satisfiesExactly(
                        line -> assertThat(line).contains(" began "),
                        line -> assertThat(line).contains(" changed ", "payment:refund:7:card"));
    }

    @Test
    void anOutageSaysCriticalOnceWhateverItsKindAndItsNodesAndTheNextOneSaysItAgain() {
        ServiceIncident service = new ServiceIncident();

        service.update(true, service.critical(FindingKind.STALLED, "n1"));
        service.update(true, service.critical(FindingKind.STALLED, "n1,n2"));
        service.update(false);
        service.update(false);
        service.update(false, service.critical(FindingKind.NO_LEADER, ""));
        service.update(false, service.critical(FindingKind.NO_LEADER, "n1,n2"));
        assertThat(service.log.toString()).containsOnlyOnce(" CRITICAL ");

        service.update(true);
        service.update(false, service.critical(FindingKind.NO_LEADER, "n1,n2"));
        assertThat(service.log.toString().lines().filter(line -> line.contains(" CRITICAL ")))
                .hasSize(2);
    }

    @Test
    void anOutageDuringALockOutSaysCriticalAgain() {
        ServiceIncident service = new ServiceIncident();
        FindingMessage refusing = new FindingMessage("stalled.refusing", List.of("n1", "30 s", 12));

        service.update(true, service.journal.ofNodes(FindingKind.STALLED, Severity.CRITICAL, "n1", refusing));
        service.update(false, service.critical(FindingKind.NO_LEADER, "n1,n2"));

        assertThat(service.log.toString().lines().filter(line -> line.contains(" CRITICAL ")))
                .hasSize(2);
    }

    /** Reports an incident of the service whose findings the test chooses, because the scripted server is no cluster. */
    private static final class ServiceIncident {
        private final StringWriter log = new StringWriter();
        private final ClockMapping now = new ClockMapping(START_NANOS, SimulatedMonitor.wallMillisAt(START_NANOS));
        private final TestJournal journal = new TestJournal(now);
        private final ReportedIncidents reported = new ReportedIncidents(
                ConsoleLinks.of(Target.at(HostPort.DEFAULT)),
                new IncidentLog(new Printer(new PrintWriter(log), false)));

        Finding critical(FindingKind kind, String nodes) {
            return journal.ofNodes(kind, Severity.CRITICAL, nodes);
        }

        void update(boolean isObserving, Finding... alarms) {
            Incident incident = new Incident(
                    journal.ofService(alarms.length > 0 ? alarms[0] : critical(FindingKind.STALLED, "n1")),
                    Optional.empty(),
                    List.of(),
                    Optional.empty(),
                    List.of(alarms),
                    alarms.length > 0,
                    Incident.Resumption.NONE);
            reported.update(List.of(incident), isObserving, NameTable.EMPTY, now);
        }
    }
}
