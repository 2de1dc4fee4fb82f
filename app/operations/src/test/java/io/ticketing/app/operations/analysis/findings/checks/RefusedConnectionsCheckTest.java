package io.ticketing.app.operations.analysis.findings.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.observer.proto.ConnectionRefusal;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.RefusedConnections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RefusedConnectionsCheckTest {
    private final ReportingNodes nodes = new ReportingNodes(3, false);
    private final NodeFigures.Builder follower = nodes.figures.get(2);

    private void refuse(ConnectionRefusal reason, int count, int thenSeconds) {
        if (follower.getRecentRefusalsCount() == 0) {
            follower.addRecentRefusalsBuilder()
                    .setHost("10.0.9.1")
                    .setReason(reason)
                    .setFirstUptimeMillis(nodes.uptimeMillis());
        }
        RefusedConnections.Builder series = follower.getRecentRefusalsBuilder(0);
        series.setCount(series.getCount() + count).setLastUptimeMillis(nodes.uptimeMillis());
        count(count, thenSeconds);
    }

    private void count(int count, int thenSeconds) {
        follower.setConnectionsRefused(follower.getConnectionsRefused() + count);
        nodes.run(thenSeconds);
    }

    @ParameterizedTest
    @CsvSource({
        "TOKEN, 6, 1, notice",
        "TOKEN, 9, 60, notice",
        "TOKEN, 500, 19, notice",
        "TOKEN, 10, 20, warning",
        "TLS, 10, 20, warning",
        "MALFORMED, 10, 20, warning",
        "TIMEOUT, 500, 60, notice"
    })
    void onlyManyRefusalsOverSomeTimeAreAWarning(String name, int count, int seconds, String severity) {
        ConnectionRefusal reason = ConnectionRefusal.valueOf("CONNECTION_REFUSAL_" + name);
        refuse(reason, 5, seconds);
        assertThat(nodes.findings()).isEmpty();

        refuse(reason, count - 5, 1);
        assertThat(nodes.findings())
                .singleElement()
                .asString()
                .startsWith(severity + " refused-connections")
                .contains(", " + count + " connections", "came from 10.0.9.1");
    }

    @Test
    void theFindingLastsAcrossARestartUntilRefusalsStop() {
        refuse(ConnectionRefusal.CONNECTION_REFUSAL_TOKEN, 10, 60);
        nodes.startNanos = nodes.script.now;
        follower.clearRecentRefusals().clearConnectionsRefused();
        refuse(ConnectionRefusal.CONNECTION_REFUSAL_TOKEN, 3, 90);
        assertThat(nodes.findings()).singleElement().asString().contains("warning", "13 connections");

        nodes.run(1);
        assertThat(nodes.findings()).isEmpty();
        assertThat(nodes.diagnosis().ended()).hasSize(1);
    }

    @Test
    void aCountWithoutASeriesIsTakenFromWhenItWasFirstSeen() {
        count(5_000, 30);
        assertThat(nodes.findings()).isEmpty();

        count(5, 20);
        count(5, 1);
        assertThat(nodes.findings())
                .singleElement()
                .asString()
                .contains("warning", ", 10 connections", "Only the count is known");
    }

    @ParameterizedTest
    @CsvSource({"LIMIT, 10, capacity", "TOKEN, 80, refused-connections"})
    void aRefusalIsReportedUnderOneKind(String reason, int open, String kind) {
        nodes.figures.forEach(node -> node.setConnections(open));
        for (int second = 0; second < 30; second++) {
            refuse(ConnectionRefusal.valueOf("CONNECTION_REFUSAL_" + reason), 1, 1);
        }
        assertThat(nodes.findings()).singleElement().asString().startsWith("warning " + kind);
    }

    @Test
    void aCountWithoutASeriesIsInTheAccountByClient() {
        nodes.run(5);
        count(7, 2);
        assertThat(nodes.assess().clients()).singleElement().satisfies(client -> {
            assertThat(client.host()).isEmpty();
            assertThat(client.balance().recent().get(Item.REFUSED_CONNECTIONS)).isEqualTo(7);
        });
    }
}
