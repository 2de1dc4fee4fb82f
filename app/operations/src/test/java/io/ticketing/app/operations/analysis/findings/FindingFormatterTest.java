package io.ticketing.app.operations.analysis.findings;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.Assessment;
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
        assertThat(scope(scene.assess())).contains("There are still 2 requests waiting.");
    }

    @Test
    void theScopeCountsRefusedConnections() {
        ReportingNodes nodes = new ReportingNodes(1, false);
        nodes.run(5);
        nodes.figures.getFirst().setConnectionsRefused(3);
        nodes.run(1);
        assertThat(scope(nodes.assess())).contains("The server refused 3 connections.");
    }

    @Test
    void aStandbysWaitIsNoSlowGrant() {
        scene.declare("primary", KeyUse.LEADER);
        scene.clients(2).forEach(client -> client.hold("primary", 60));
        scene.run(70);
        assertThat(scope(scene.assess()))
                .contains("Apart from those to standbys, 99 % of the grants came within 1 ms.");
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
