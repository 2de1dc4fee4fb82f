package io.ticketing.app.operations.analysis.findings.checks;

import static io.ticketing.app.operations.analysis.findings.FindingKind.NO_LEADER;
import static io.ticketing.app.operations.analysis.findings.checks.Check.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.Assessment;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.state.ClusterObservations;
import io.ticketing.app.operations.state.Link;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Role;
import io.ticketing.problem.Problem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NoLeaderCheckTest {
    private final Scene scene = Scene.ofCluster();

    @ParameterizedTest
    @CsvSource({"4,", "6, CRITICAL"})
    void anElectionMayTakeFiveSeconds(int seconds, Severity expected) {
        scene.run(10);
        scene.failOver(60);
        scene.run(seconds);
        scene.findings().assertSeverity(NO_LEADER, expected);
    }

    @ParameterizedTest
    @CsvSource({"1, they have elected no leader", "2, The majority is lost"})
    void theFindingSaysWhetherAMajorityRuns(int killed, String words) {
        scene.run(10);
        scene.failOver(60);
        scene.times(killed, 10, _ -> scene.killFollower());
        assertThat(scene.findings()
                        .assertEvidence(NO_LEADER, "nodes", "answering", "majority", "withoutLeaderSeconds")
                        .text(NO_LEADER))
                .contains(words);
    }

    @Test
    void eachLossOfTheLeaderHasItsOwnTimeAndEndsWithTheElection() {
        scene.run(10);
        scene.times(3, 40, _ -> scene.failOver(20));
        scene.findings().assertCalm();

        scene.failOver(20);
        scene.run(10);
        Assessment now = scene.assess();
        Finding finding = now.diagnosis().active().getFirst();
        assertThat(now.at().nowNanos() - finding.sinceNanos()).isBetween(9 * SECOND, 10 * SECOND);
        assertThat(finding.earlier()).hasSize(3);
        assertThat(scene.findings().endedKinds()).filteredOn(NO_LEADER::equals).hasSize(3);
    }

    /** Returns a cluster in which only the first node answers, without knowing a leader. */
    private static ReportingNodes alone(long commitIndex, Problem others) {
        ReportingNodes nodes = new ReportingNodes(3, false);
        nodes.figures.subList(1, 3).clear();
        nodes.figures.getFirst().setRole(Role.ROLE_FOLLOWER).setLeaderSlot(-1).setCommitIndex(commitIndex);
        nodes.startNanos = nodes.script.now;
        for (int slot = 1; slot < 3; slot++) {
            nodes.send(slot, new Signal.Lost(ClusterObservations.observer(slot), others, 0));
        }
        return nodes;
    }

    @ParameterizedTest
    @CsvSource({
        "0, 110, notice no-leader The cluster seems to be new",
        "0, 130, warning no-leader The cluster seems to be new",
        "1, 10, critical no-leader The majority is lost"
    })
    void aClusterThatNeverHadALeaderHasLostNoMajority(int commitIndex, int seconds, String start) {
        ReportingNodes nodes = alone(commitIndex, Problem.of("nobody.listens", "a:1"));
        nodes.run(seconds);

        assertThat(nodes.findings()).singleElement().asString().startsWith(start);
    }

    @ParameterizedTest
    @CsvSource({"0, 10, notice", "0, 130, critical", "1, 10, critical"})
    void aFirstElectionMayCommitEntriesBeforeALeaderServes(int commitIndexAtStart, int seconds, String severity) {
        ReportingNodes nodes = new ReportingNodes(3, false);
        nodes.startNanos = nodes.script.now;
        nodes.figures.forEach(
                node -> node.setRole(Role.ROLE_FOLLOWER).setLeaderSlot(-1).setCommitIndex(commitIndexAtStart));
        nodes.run(10);
        nodes.figures.getFirst().setCommitIndex(2);
        nodes.run(seconds);

        assertThat(nodes.findings()).singleElement().asString().startsWith(severity + " no-leader 3 of 3 nodes answer");
    }

    @ParameterizedTest
    @CsvSource({"2, 0, notice", "1, 0, critical", "2, 600, critical"})
    void aClusterIsNewIfMostNodesWereEmptyBeforeTheOthersReported(int empty, int olderSeconds, String severity) {
        ReportingNodes nodes = new ReportingNodes(3, false);
        nodes.startNanos = nodes.script.now;
        nodes.figures.forEach(node -> node.setRole(Role.ROLE_FOLLOWER).setLeaderSlot(-1));
        nodes.figures.subList(empty, 3).clear();
        nodes.run(10);
        nodes.startNanos -= olderSeconds * SECOND;
        while (nodes.figures.size() < 3) {
            nodes.figures.add(nodes.figures.getFirst().clone().setCommitIndex(2));
        }
        nodes.run(10);

        assertThat(nodes.findings()).singleElement().asString().startsWith(severity + " no-leader 3 of 3 nodes answer");
    }

    @ParameterizedTest
    @CsvSource({
        "3, 2000, 15, warning, The election is delayed by the slow disks of n0, Leave the nodes running",
        "3, 250, 15, critical, The election is delayed by the slow disks of n0, A flush takes 250 ms on n2",
        "2, 20000, 40, critical, 'No leader can be elected, because the disks of n0 and n1 hang', Repair the storage",
        "2, 35000, 8, critical, 'No leader can be elected, because the disks of n0 and n1 hang', Repair the storage",
        "1, 250, 15, critical, 3 of 3 nodes answer, A flush takes 250 ms on n0"
    })
    void slowDisksAreTheCauseUnlessTheQuickOnesAreAMajority(
            int slow, long flushMillis, int seconds, String severity, String start, String words) {
        ReportingNodes nodes = new ReportingNodes(3, false);
        nodes.figures.forEach(
                node -> node.setRole(Role.ROLE_FOLLOWER).setLeaderSlot(-1).setCommitIndex(7));
        nodes.figures
                .subList(0, slow)
                .forEach(node ->
                        node.getDiskBuilder().setFlushMillis(flushMillis).setSlow(true));
        nodes.run(seconds);

        assertThat(nodes.findings())
                .singleElement()
                .asString()
                .startsWith(severity + " no-leader " + start)
                .contains(words);
    }

    @Test
    void nodesThatStoppedWhileTheirDisksHungNeedTheirStorageFirst() {
        ReportingNodes nodes = new ReportingNodes(3, false);
        nodes.figures.forEach(
                node -> node.setRole(Role.ROLE_FOLLOWER).setLeaderSlot(-1).setCommitIndex(7));
        nodes.figures.subList(1, 3).forEach(node -> node.getDiskBuilder().setFlushMillis(9_000));
        nodes.run(2);
        nodes.figures.subList(1, 3).clear();
        for (int slot = 1; slot < 3; slot++) {
            nodes.send(
                    slot, new Signal.Lost(ClusterObservations.observer(slot), Problem.of("nobody.listens", "a:1"), 0));
        }
        nodes.run(10);

        assertThat(nodes.findings()).singleElement().asString().contains("Repair the storage of n1 and n2");
    }

    @Test
    void nodesThatAreStuckInTheirStartAreNoFaultOfTheNetwork() {
        ReportingNodes nodes = new ReportingNodes(3, false);
        nodes.figures.forEach(node -> node.setRole(Role.ROLE_STOPPED).setLeaderSlot(-1));
        nodes.figures.getFirst().setRole(Role.ROLE_FOLLOWER).setCommitIndex(7);
        nodes.run(10);

        assertThat(nodes.findings())
                .singleElement()
                .asString()
                .startsWith("critical")
                .contains("n1 and n2 are still opening");
    }

    @Test
    void theHistoryOfTheSurvivorIsEnoughToShowALostMajority() {
        ReportingNodes nodes = alone(7, Link.NO_HISTORY);
        nodes.run(10);

        assertThat(nodes.findings()).singleElement().asString().contains("the history of the others is missing");
    }
}
