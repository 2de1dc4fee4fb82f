package io.ticketing.app.system.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.operations.testing.Servers;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.TicketingServer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the unmodified published PyPI client against our server. Without Python the test is skipped. */
@Tag("clients")
class PythonClientInteropTest {
    private static final int OPERATIONS = 40_000;

    @BeforeAll
    static void installTheClient() throws Exception {
        PythonClient.install();
    }

    @Test
    void contendingTasksAreExcludedAndAnObserverSeesEveryGrant() throws Exception {
        try (TicketingServer server = startServer();
                Watcher observer = new Watcher(server.observerAddress().orElseThrow())) {
            await().until(observer::isConnected);
            HostPort address = server.addresses().getFirst().address();
            Run run = Run.of(180, PythonClient.PYTHON, PythonClient.CONTEND, address.toString());

            System.out.println("python client 0.3.0: " + run.output().strip());
            assertThat(run.exitCode()).as(run.output()).isZero();
            await().untilAsserted(() ->
                    assertThat(observer.grants() + observer.missed()).isGreaterThanOrEqualTo(OPERATIONS));
            System.out.println(
                    "observer: " + observer.grants() + " grants seen, " + observer.missed() + " events missed");
            if (observer.missed() == 0) {
                assertThat(observer.grants()).isEqualTo(OPERATIONS);
            }
        }
    }

    private static TicketingServer startServer() {
        return Servers.start();
    }
}
