package io.ticketing.app.operations.analysis.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.health.FactReading.Level;
import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.app.operations.state.ClusterObservations;
import io.ticketing.app.operations.state.HealthyNodes;
import io.ticketing.app.operations.state.Link;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.ServerFacts;
import io.ticketing.observer.WarningLevels;
import io.ticketing.observer.proto.CertificateUse;
import io.ticketing.observer.proto.FollowerLag;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.RelayInfo;
import io.ticketing.observer.proto.Role;
import io.ticketing.observer.proto.Welcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HealthVerdictTest {
    private final List<Welcome.Builder> welcomes = IntStream.range(0, 3)
            .mapToObj(slot -> HealthyNodes.welcome(ClusterObservations.welcome(slot)))
            .toList();
    private final List<NodeFigures.Builder> figures = Stream.generate(
                    () -> HealthyNodes.figures(ClusterObservations.follows(0, 1, 1)))
            .limit(3)
            .toList();
    private int away = -1;

    @Test
    void garbageAnUptimeAndASlightlySmallerHeapNeedNoLook() {
        figures.get(1).setUptimeMillis(5_000).setHeapMaxBytes(1_000L << 20).setHistoryMillis(0);

        assertVerdict(Level.NORMAL, "Versions and limits agree, and nothing is near a limit.");
        assertThat(read(0, NodeFact.UPTIME).text()).isEqualTo("41 d 16 h");
    }

    @Test
    void aLimitWarnsFromNineTenthsAndTheWorstComesFirst() {
        figures.get(0).setKeys(899_999).setWaiters(4_096).setHeapRetainedBytes(950L << 20);
        figures.get(1).setHeapRetainedBytes(940L << 20);
        figures.get(2).setConnections(900);

        assertVerdict(
                Level.ALARM,
                "Waiters of n0: 4,096 of 4,096. Memory of n0: 950 MiB of 1 GiB (see also n1). Connections of n2: 900 of 1,000.");
    }

    @Test
    void theNodesOutsideTheMajorityDifferAndWithoutAMajorityAllDo() {
        welcomes.get(2)
                .setServerVersion("0.8.0")
                .getLimitsBuilder()
                .setKeys(500_000)
                .setWaiters(100);
        welcomes.get(1).getHistorySettingsBuilder().setDiskBytes(0);
        figures.get(0).setHeapMaxBytes(256L << 20);

        assertVerdict(
                Level.WARNING,
                "The version differs on n2. The limits differ on n2. The heap size differs on n0. The history's settings differ on n1.");
        assertThat(nodes().get(2).differences()).containsExactly(NodeFact.VERSION, NodeFact.KEYS, NodeFact.WAITERS);

        welcomes.get(1).setServerVersion("0.9.0");
        assertThat(new HealthVerdict(nodes()).text()).startsWith("The version differs on n0, n1, n2.");
    }

    @Test
    void theHeapOfALargerMachineIsMarkedButNeedsNoLook() {
        figures.get(0).setHeapMaxBytes(8L << 30);

        assertVerdict(
                Level.NORMAL, "Versions and limits agree, and nothing is near a limit. The heap size differs on n0.");
        assertThat(nodes().getFirst().differences()).containsExactly(NodeFact.MEMORY);
    }

    @Test
    void aRestartDuringAnUpgradeMovesNoMark() {
        welcomes.get(2).setServerVersion("0.8.0");

        away = 0;
        assertVerdict(Level.WARNING, "The version differs on n2. No current values from n0.");

        welcomes.get(1).setServerVersion("0.8.0");
        assertVerdict(Level.UNKNOWN, "No current values from n0.");
    }

    @Test
    void aNodeThatHasNotCaughtUpIsNotWell() {
        FollowerLag.Builder lag = figures.get(0)
                .setRole(Role.ROLE_LEADER)
                .addFollowersBuilder()
                .setSlot(2)
                .setEntries(10_000);
        assertThat(new HealthVerdict(nodes()).level()).isEqualTo(Level.NORMAL);

        lag.setEntries(10_001);
        assertVerdict(Level.WARNING, "n2 has not caught up with a leader.");

        figures.get(1).setLogUnapplied(true);
        assertVerdict(Level.WARNING, "n1, n2 have not caught up with a leader.");
    }

    @Test
    void theLastValuesOfANodeThatIsAwayAreNeitherFineNorAWarningOfNow() {
        figures.get(2).getDiskBuilder().setFreeBytes(0);
        away = 2;

        assertVerdict(Level.UNKNOWN, "No current values from n2.");
        assertThat(read(2, NodeFact.DISK).level()).isEqualTo(Level.ALARM);
    }

    @Test
    void whatTheLastReleaseDoesNotReportIsUnknown() {
        welcomes.get(1).clearHistorySettings();
        figures.get(1)
                .clearCertificate()
                .clearHeapRetainedBytes()
                .getDiskBuilder()
                .clearFreeBytes();

        assertVerdict(Level.UNKNOWN, "Not reported by n1: Certificate, Disk, Memory.");
    }

    @Test
    void aRelayDoesNotVouchForTheServer() {
        welcomes.forEach(welcome -> welcome.clearLimits().setRelay(RelayInfo.getDefaultInstance()));
        figures.forEach(NodeFigures.Builder::clearDisk);

        assertVerdict(Level.UNKNOWN, "These are the relay's values. It cannot see whether the server is well.");
    }

    @ParameterizedTest
    @CsvSource({
        "14, CERTIFICATE_USE_SERVER, NORMAL, until",
        "13, CERTIFICATE_USE_SERVER, WARNING, ends in 13 d",
        "-1, CERTIFICATE_USE_SERVER, ALARM, ended on",
        "-1, CERTIFICATE_USE_AUTHORITY, WARNING, CA ended on"
    })
    void aCertificateIsJudgedByTheClockOfItsNode(int days, CertificateUse use, Level level, String text) {
        figures.get(0)
                .setCertificate(HealthyNodes.endingIn(Duration.ofDays(days)).setUse(use));

        assertThat(read(0, NodeFact.CERTIFICATE).level()).isEqualTo(level);
        assertThat(read(0, NodeFact.CERTIFICATE).text()).startsWith(text);
    }

    @Test
    void aNodeWhoseClockIsLateDoesNotHideTheEndOfItsCertificate() {
        NodeState node = node(0);
        ServerFacts late = new ServerFacts(
                node.facts().welcome(),
                node.facts().figures(),
                1,
                -Duration.ofDays(77).toMillis(),
                0,
                node.facts().rates(),
                1,
                1,
                node.facts().eventReach());
        NodeState measured = new NodeState(node.endpoint(), 0, false, node.link(), late);

        assertThat(new HealthVerdict(ReportedHealth.of(List.of(measured))).text())
                .isEqualToNormalizingWhitespace("Certificate: ends in 3 d.");
    }

    @ParameterizedTest
    @CsvSource({
        "1024, 250, false, NORMAL",
        "1023, 3, false, WARNING",
        "63, 3, false, ALARM",
        "1024, 250, true, WARNING",
        "1024, 60000, true, ALARM"
    })
    void aDiskIsJudgedByItsSpaceAndItsLastingSpeed(long freeMib, long flushMillis, boolean isSlow, Level level) {
        figures.get(0)
                .getDiskBuilder()
                .setFreeBytes(freeMib << 20)
                .setFlushMillis(flushMillis)
                .setSlow(isSlow);

        assertThat(read(0, NodeFact.DISK).level()).isEqualTo(level);
    }

    @Test
    void theBundledAlertsWarnAtTheSameLevels() throws IOException {
        assertThat(Files.readString(Path.of("../../resources/monitoring/alerts.yml")))
                .contains("disk_free_bytes < 2 ^ " + Long.numberOfTrailingZeros(WarningLevels.DISK_LOW_BYTES))
                .contains("time() < " + WarningLevels.CERTIFICATE_NOTICE.toDays() + " * 86400");
    }

    private void assertVerdict(Level level, String text) {
        HealthVerdict verdict = new HealthVerdict(nodes());
        assertThat(verdict.text()).isEqualTo(text);
        assertThat(verdict.level()).isEqualTo(level);
    }

    private FactReading read(int slot, NodeFact fact) {
        return nodes().get(slot).read(fact);
    }

    private List<ReportedHealth> nodes() {
        return ReportedHealth.of(IntStream.range(0, 3).mapToObj(this::node).toList());
    }

    private NodeState node(int slot) {
        NodeState node = NodeState.reporting(
                Endpoint.at(ClusterObservations.client(slot)),
                welcomes.get(slot).build(),
                figures.get(slot).build(),
                1);
        return slot == away ? new NodeState(node.endpoint(), slot, false, new Link.Silent(1), node.facts()) : node;
    }
}
