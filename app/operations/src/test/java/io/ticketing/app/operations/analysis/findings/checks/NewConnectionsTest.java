package io.ticketing.app.operations.analysis.findings.checks;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NewConnectionsTest {
    private final NewConnections connections = new NewConnections();
    private long number;

    private void open(String host, int count) {
        for (int each = 0; each < count; each++) {
            number++;
            connections.onEvent(UnknownTokensTest.release("job", 1, number, host + ":" + number, number));
        }
    }

    @Test
    void aHostHasTheConnectionsThatCannotHaveClosed() {
        open("10.0.3.1", 20);
        open("10.0.3.2", 3);
        assertThat(connections.leastByHost(21)).containsEntry("10.0.3.1", 18L).containsEntry("10.0.3.2", 1L);
    }

    @Test
    void aHostThatConnectsForEachRequestIsNotBlamedForSilentConnections() {
        open("10.0.3.1", 100);
        number += 20;
        open("10.0.3.1", 100);
        assertThat(connections.leastByHost(20)).containsEntry("10.0.3.1", 0L);
    }

    @Test
    void connectionsFromBeforeTheRiseDoNotHideItsHost() {
        open("10.0.3.1", 100);
        long calmNanos = number;
        open("10.0.3.2", 16);
        connections.countFrom(4, calmNanos);
        assertThat(connections.leastByHost(20)).containsOnlyKeys("10.0.3.2").containsValue(16L);
    }
}
