package io.ticketing.app.operations.analysis.findings.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.observer.proto.Role;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DownBehindRelayTest {
    @ParameterizedTest
    @CsvSource({
        "1, 1, critical unreachable",
        "3, 3, critical unreachable",
        "3, 2, critical unreachable",
        "3, 1, warning node-down"
    })
    void theFirstReportShowsThatClientsAreNotServed(int count, int down, String finding) {
        ReportingNodes nodes = new ReportingNodes(count, true);
        nodes.figures.forEach(node -> node.setLeaderSlot(-1));
        nodes.figures.subList(0, down).forEach(node -> node.setRole(Role.ROLE_STOPPED));
        nodes.run(1);

        assertThat(nodes.findings())
                .singleElement()
                .asString()
                .startsWith(finding)
                .contains("a:1");
    }

    @Test
    void aFollowerGetsTheTimeOfARestart() {
        ReportingNodes nodes = new ReportingNodes(3, true);
        nodes.figures.get(1).setRole(Role.ROLE_STOPPED);
        nodes.run(20);
        assertThat(nodes.findings()).singleElement().asString().contains("notice node-down", "n1 (b:1)");

        nodes.run(1);
        assertThat(nodes.findings()).singleElement().asString().startsWith("warning node-down");

        nodes.figures.get(1).setRole(Role.ROLE_FOLLOWER);
        nodes.run(2);
        assertThat(nodes.findings()).isEmpty();
    }

    @Test
    void anOutageThatHasEndedKeepsItsSeverity() {
        ReportingNodes nodes = new ReportingNodes(1, true);
        nodes.figures.getFirst().setRole(Role.ROLE_STOPPED);
        nodes.run(10);
        nodes.figures.getFirst().setRole(Role.ROLE_SINGLE);
        nodes.run(1);

        assertThat(nodes.diagnosis().ended()).extracting(Finding::severity).containsExactly(Severity.CRITICAL);
    }
}
