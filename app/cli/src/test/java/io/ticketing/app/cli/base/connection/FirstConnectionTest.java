package io.ticketing.app.cli.base.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.client.ClientOptions;
import io.ticketing.client.ConnectionState;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.TicketingServer;
import io.ticketing.testing.FaultyProxy;
import io.ticketing.testing.Transfer;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FirstConnectionTest {
    private static final HostPort A = new HostPort("a.invalid", 5_225);
    private static final HostPort B = new HostPort("b.invalid", 5_225);

    private final FirstConnection first = new FirstConnection();
    private final ClientOptions cluster = first.watch(ClientOptions.to(A).withAddresses(List.of(A, B)));

    private void failAttempt(HostPort node, Problem problem) {
        cluster.onConnection().accept(new ConnectionState.Waiting(node, problem, 0));
    }

    @Test
    void closedPortsEndTheWaitOnceEachWasTried() {
        failAttempt(A, Problem.of("nobody.listens.client", A));
        assertThat(first.settled()).isNotDone();

        failAttempt(B, Problem.of("nobody.listens.client", B));
        assertThat(first.settled()).isDone();
    }

    @ParameterizedTest
    @ValueSource(strings = {"handshake.slow", "handshake.tls", "silent.client", "silent.tls"})
    void aHandshakeThatMissedTheShortLimitOfAClusterDoesNotEndTheWait(String code) {
        failAttempt(A, Problem.of("nobody.listens.client", A));
        failAttempt(B, Problem.of(code, B, "0.5"));

        assertThat(first.settled()).isNotDone();
    }

    @Test
    @Tag("slow")
    void commandsOutlastAHandshakeThatTakesLongerThanARequestWaits() throws IOException {
        Transfer lateGreeting = (from, to) -> {
            Thread.sleep(cluster.releasePatience().plusSeconds(1));
            from.transferTo(to);
        };
        try (TicketingServer server = Servers.start();
                FaultyProxy slow =
                        FaultyProxy.to(server.addresses().getFirst().address(), Transfer.PLAIN, lateGreeting);
                RunningCommand acquire = new RunningCommand("acquire", "a", "--server=" + slow.address());
                RunningCommand release = new RunningCommand(
                        "release",
                        "b",
                        "7",
                        "--server=" + slow.address(),
                        "--observer=" + server.observerAddress().orElseThrow())) {
            acquire.assertExitCode(0);
            release.assertExitCode(ExitCode.NOT_CURRENT.number());
        }
    }
}
