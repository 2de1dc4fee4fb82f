package io.ticketing.app.operations.analysis.findings;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.Assessment;
import io.ticketing.app.operations.analysis.findings.checks.ReportingNodes;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.settings.names.NameTable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FindingFormatterTest {
    private final Scene scene = new Scene();

    private static String scope(Assessment assessment) {
        return new FindingFormatter(NameTable.EMPTY, assessment.at())
                .scope(assessment.diagnosis().scope())
                .replace('\u00a0', ' ');
    }

    @Test
    void anIdleServerDoesNotSoundBroken() {
        scene.run(10);
        assertThat(scope(scene.assess())).contains("no lock was granted and no request failed. The diagnosis");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10})
    void theScopeCountsRequestsThatStillWait(int unobservedSeconds) {
        scene.clients(3).forEach(client -> client.take("ledger"));
        scene.runUnobserved(unobservedSeconds);
        scene.run(5);
        assertThat(scope(scene.assess())).contains("There are 2 requests waiting.");
    }

    @Test
    void aRestartIsToldAsTimeWithoutServiceForFiveMinutes() {
        scene.usuallyHeld("ledger", 0.1);
        scene.restart(20);
        scene.run(40);
        assertThat(scope(scene.assess()))
                .containsPattern("In the last 5\\d s, 10 grants were seen. There was no service for up to 2[01] s")
                .doesNotContain("none failed");

        scene.run(280);
        scene.usuallyHeld("ledger", 0.1);
        assertThat(scope(scene.assess())).contains("none failed").doesNotContain("no service");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anObservationThatBeginsWithATakeoverSaysSo(boolean isCluster) {
        Scene late = isCluster ? Scene.ofCluster() : scene;
        late.client().take("ledger");
        late.runUnobserved(10);
        if (isCluster) {
            late.failOver(20);
        } else {
            late.restart(20);
        }
        late.runUnobserved(20.5);
        late.usuallyHeld("stock", 0.1);
        assertThat(scope(late.assess())).contains("took over at").doesNotContain("none failed");
    }

    @Test
    void theTimesWithoutALeaderAreAddedUp() {
        Scene cluster = Scene.ofCluster();
        cluster.run(10);
        cluster.times(2, 40, _ -> cluster.failOver(15));
        assertThat(scope(cluster.assess()))
                .containsPattern("no service for up to 3[01] s")
                .doesNotContain("no request failed");
    }

    @Test
    void aLeaderThatOnlyThisProgramCannotReachIsNoTimeWithoutService() {
        Scene cluster = Scene.ofCluster();
        cluster.run(10);
        cluster.setReachable(false);
        cluster.run(60);
        cluster.setReachable(true);
        cluster.run(10);
        assertThat(scope(cluster.assess())).doesNotContain("no service");
    }

    @Test
    void theScopeCountsRefusedConnections() {
        ReportingNodes nodes = new ReportingNodes(1, false);
        nodes.run(5);
        nodes.figures.getFirst().setConnectionsRefused(3);
        nodes.run(1);
        assertThat(scope(nodes.assess()))
                .contains("The server refused 3 connections.")
                .doesNotContain("failed");
    }

    @Test
    void aStandbysWaitIsNoSlowGrant() {
        scene.declare("primary", KeyUse.LEADER);
        scene.clients(2).forEach(client -> client.hold("primary", 60));
        scene.run(70);
        assertThat(scope(scene.assess())).contains("Apart from standbys, 99 % of the requests waited less than 1 ms.");
    }

    @Test
    void adviceToReleaseOnlySomeKeysNamesThem() {
        Actor consumer = scene.usuallyHeld("ledger", 0.1);
        consumer.take("ledger");
        scene.times(8, 0.5, id -> consumer.trying().take("payment:" + id));
        consumer.crash();
        scene.queue(2, "ledger");
        scene.run(10);
        assertThat(scene.findings().text(FindingKind.DEAD_HOLDER)).contains("release only ledger by force");
    }
}
