package io.ticketing.app.cli.inspect.monitor;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.journal.Sight;
import io.ticketing.app.operations.settings.names.NameRow;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.testing.ScriptedLocks;
import io.ticketing.observer.Signal;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests what the monitor's metrics, page and log say about a scripted server, in virtual time. */
class ReporterTest {
    private static final long START_NANOS = 7_200 * SECOND;
    private static final String KEY = "payment:settle";
    private static final String HANG =
            "ticketing_finding{kind=\"hanging-holder\",severity=\"warning\",subject=\"payment:settle\",team=\"Payments\"} 1.0";

    private final ScriptedLocks locks = new ScriptedLocks(START_NANOS);
    private SimulatedMonitor monitor = start(false);

    private static SimulatedMonitor start(boolean json) {
        SimulatedMonitor started = new SimulatedMonitor(START_NANOS, json);
        started.names = namesWithTeam("Payments");
        return started;
    }

    private static NameTable namesWithTeam(String team) {
        return new NameTable(List.of(new NameRow("payment:", "", new Service("billing", team, "", ""))));
    }

    private void pass(int seconds) {
        monitor.pass(locks, seconds, Sight.COMPLETE);
    }

    /** Holds the key 40 times, for one second each. */
    private void work(String key, Sight sight) {
        for (int hold = 0; hold < 40; hold++) {
            locks.hold(1, key);
            monitor.pass(locks, 1, sight);
            locks.release(key);
            monitor.receive(locks.script, List.of(), List.of(Key.of(key)));
        }
    }

    private void hang(String key) {
        work(key, Sight.COMPLETE);
        locks.hold(1, key).queue(2, key).queue(3, key);
        pass(60);
    }

    private void recover() {
        locks.release(KEY).release(KEY).release(KEY);
        monitor.receive(locks.script, List.of(), List.of(Key.of(KEY)));
        pass(90);
    }

    private List<String> findings() {
        return monitor.samples("ticketing_finding{");
    }

    @Test
    void aHangIsOneSeriesUntilItEnds() {
        hang(KEY);
        assertThat(findings()).containsExactly(HANG);
        assertThat(monitor.samples("ticketing_finding_info"))
                .singleElement()
                .asString()
                .contains(
                        "title=\"Hanging holder: payment:settle\"",
                        "ticketing://127.0.0.1:5225?key=payment:settle&at=");

        recover();
        assertThat(monitor.samples("ticketing_finding")).isEmpty();
        assertThat(monitor.log.toString().lines().filter(line -> line.contains(" WARNING ")))
                .satisfiesExactly(
                        line -> assertThat(line)
                                .containsPattern(
                                        "Z WARNING (began|changed) hanging-holder payment:settle \\(Payments\\) - .*10.0.3.1"),
                        line -> assertThat(line)
                                .contains(" WARNING ended hanging-holder", "ended with the holder's own release"));
    }

    @Test
    void anInternalErrorMakesTheMonitorBlindUntilItCanHaveFoundTheTroubleAgain() {
        hang(KEY);
        List<String> events = monitor.samples("ticketing_monitor_events");

        monitor.isAnalysisBroken = true;
        pass(20);
        assertThat(findings()).isEmpty();
        assertThat(monitor.pages.findings()).contains("An internal error").doesNotContain("No trouble");
        assertThat(monitor.samples("ticketing_monitor_observing")).containsExactly("ticketing_monitor_observing 0.0");

        monitor.isAnalysisBroken = false;
        pass(60);
        assertThat(monitor.samples("ticketing_monitor_observing")).containsExactly("ticketing_monitor_observing 0.0");

        pass(40);
        assertThat(monitor.samples("ticketing_monitor_observing")).containsExactly("ticketing_monitor_observing 1.0");
        assertThat(findings()).singleElement().asString().contains("hanging-holder");
        assertThat(monitor.samples("ticketing_monitor_events")).isEqualTo(events);
        assertThat(monitor.samples("ticketing_monitor_fault_info"))
                .singleElement()
                .asString()
                .contains("lost=\"diagnosis\"");
        assertThat(monitor.log.toString()).doesNotContain("WARNING ended");
    }

    @Test
    void labelsAndLinkStayWhileAFindingLastsAndStillConcernsItsTeam() {
        hang(KEY);
        List<String> before = monitor.samples("ticketing_finding");

        monitor.names = new NameTable(List.of(
                new NameRow("payment:", "", new Service("billing", "Payments", "", "")),
                new NameRow("", "10.0.3.0/24", new Service("reports", "Treasury", "", ""))));
        pass(30);
        assertThat(monitor.samples("ticketing_finding")).isEqualTo(before).hasSize(2);

        monitor.names = namesWithTeam("Treasury");
        pass(1);
        assertThat(findings()).containsExactly(HANG.replace("Payments", "Treasury"));
        assertThat(monitor.samples("ticketing_pattern_requests"))
                .singleElement()
                .asString()
                .contains("Treasury");
    }

    @Test
    void jsonLinesHaveTheFieldsOfDiagnoseAndTheLabels() {
        monitor = start(true);
        hang(KEY);
        recover();

        List<JsonNode> lines = monitor.log
                .toString()
                .lines()
                .map(JsonMapper.shared()::readTree)
                .toList();
        assertThat(lines.getFirst().get("change").asString()).isEqualTo("began");
        assertThat(lines.getFirst().has("until")).isFalse();
        assertThat(lines.getLast().get("change").asString()).isEqualTo("ended");
        assertThat(lines.getLast().has("until")).isTrue();
        assertThat(lines)
                .allSatisfy(line -> assertThat(line.toString())
                        .contains(
                                "\"kind\":\"hanging-holder\"",
                                "\"subject\":\"payment:settle\"",
                                "\"team\":\"Payments\"",
                                "\"link\":"));
    }

    @Test
    void thePageTellsTheFindingWithoutItsFencingToken() {
        hang(KEY);

        assertThat(monitor.pages.findings())
                .contains("WARNING  Hanging holder")
                .contains("run ticketing diagnose")
                .contains("Contact: billing", "ticketing console ticketing://127.0.0.1:5225/key=payment:settle/at=")
                .doesNotContain(Long.toString(locks.keys()[0].holder().fencingToken()), "force-release");
    }

    @Test
    void anOddKeyStaysTextInLabelsOnThePageAndInTheLog() {
        hang("a\"b\\c\u001b[2J'");

        assertThat(findings()).singleElement().asString().contains("subject=\"a\\\"b\\\\\\\\c\\\\u{1B}[2J'\"");
        assertThat(List.of(String.join("", monitor.samples("")), monitor.pages.findings(), monitor.log.toString()))
                .allSatisfy(text -> assertThat(text)
                        .doesNotContain("\u001b")
                        .containsAnyOf("key=a%22b%5Cc%1B%5B2J%27&", "key=a~22b~5Cc~1B~5B2J~27/"));
    }

    @Test
    void aLostServerLeavesItsFindingsStandingAndSaysThatTheMonitorIsBlind() {
        hang(KEY);
        assertThat(monitor.samples("ticketing_monitor_observing")).containsExactly("ticketing_monitor_observing 1.0");

        monitor.receive(new Signal.Lost(HostPort.DEFAULT.observerByConvention(), Problem.of("closed.server"), 0));
        for (int second = 0; second < 600; second++) {
            monitor.nowNanos += SECOND;
            monitor.report(Sight.BLIND);
        }

        assertThat(monitor.samples("ticketing_monitor_observing")).containsExactly("ticketing_monitor_observing 0.0");
        assertThat(findings()).hasSize(2).contains(HANG).anyMatch(line -> line.contains("unreachable"));
        assertThat(monitor.pages.findings()).startsWith("The monitor does not see");
    }

    @Test
    void theLogEndsNoFindingUntilTheMonitorSeesTheLocksAgain() {
        hang(KEY);
        locks.release(KEY).release(KEY).release(KEY);
        monitor.receive(locks.script, List.of(), List.of(Key.of(KEY)));

        monitor.pass(locks, 90, Sight.BLIND);
        assertThat(findings()).isEmpty();
        assertThat(monitor.log.toString()).doesNotContain(" ended hanging-holder");

        pass(2);
        assertThat(monitor.log.toString()).containsOnlyOnce(" ended hanging-holder");
    }

    @Test
    void aReportThatIsNotRenewedIsNotCalm() {
        pass(10);
        assertThat(monitor.pages.findings()).startsWith("No trouble was found");

        monitor.nowNanos += MonitorPages.STALE_NANOS;

        assertThat(monitor.samples("ticketing_monitor_observing")).containsExactly("ticketing_monitor_observing 0.0");
        assertThat(monitor.pages.findings())
                .startsWith("The monitor has made no diagnosis for 30 s")
                .doesNotContain("No trouble");
    }

    @Test
    void theHistoryIsNotCountedAgainButGivesTheLastGrant() {
        work(KEY, Sight.READING_HISTORY);
        long lastGrantSeconds = SimulatedMonitor.wallMillisAt(locks.script.now) / 1_000 - 1;
        assertThat(monitor.samples("ticketing_pattern")).isEmpty();
        assertThat(monitor.pages.findings()).doesNotContain("No trouble");

        pass(1);
        assertThat(valueOf("ticketing_pattern_requests_total")).isZero();
        assertThat(valueOf("ticketing_monitor_events_total")).isZero();
        assertThat(valueOf("ticketing_pattern_last_grant_timestamp_seconds")).isEqualTo((double) lastGrantSeconds);
    }

    @Test
    void aPatternsCountersTellItsRequestsFailuresWaitsAndHolds() {
        pass(1);
        locks.hold(1, KEY).queue(2, KEY).queue(3, KEY);
        pass(2);
        locks.timeOut(KEY);
        pass(1);
        locks.release(KEY);
        pass(4);
        locks.release(KEY);
        monitor.receive(locks.script, List.of(), List.of(Key.of(KEY)));
        pass(5);

        assertThat(valueOf("ticketing_pattern_requests_total")).isEqualTo(3);
        assertThat(valueOf("ticketing_pattern_failures_total")).isEqualTo(1);
        assertThat(valueOf("ticketing_pattern_wait_seconds_count")).isEqualTo(3);
        assertThat(valueOf("ticketing_pattern_wait_seconds_sum")).isEqualTo(2 + 3);
        assertThat(valueOf("ticketing_pattern_hold_seconds_count")).isEqualTo(2);
        assertThat(valueOf("ticketing_pattern_hold_seconds_sum")).isEqualTo(3 + 4);
        assertThat(monitor.samples("ticketing_pattern_hold_seconds{"))
                .hasSize(2)
                .allMatch(line -> line.contains("{pattern=\"payment:settle\",service=\"billing\",team=\"Payments\""));

        pass(330);
        assertThat(monitor.samples("ticketing_pattern_hold_seconds{"))
                .as("quantiles without any hold")
                .isEmpty();
    }

    @Test
    void aPatternDoesNotCountAgainWhatWasCountedForOneThatItAbsorbs() {
        pass(1);
        List.of("user:1", "user:2", "user:ann").forEach(key -> work(key, Sight.COMPLETE));
        pass(5);
        assertThat(monitor.samples("ticketing_pattern_requests_total")).hasSize(2);

        monitor.declare(new NameTable(List.of(new NameRow("user:", "", new Service("accounts", "", "", "")))));
        pass(10);

        assertThat(valueOf("ticketing_pattern_requests_total")).isEqualTo(80);
    }

    private double valueOf(String metric) {
        List<String> samples = monitor.samples(metric);
        assertThat(samples).hasSize(1);
        return Double.parseDouble(samples.getFirst().replaceFirst(".* ", ""));
    }
}
