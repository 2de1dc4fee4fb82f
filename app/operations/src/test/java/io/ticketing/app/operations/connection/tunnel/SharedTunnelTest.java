package io.ticketing.app.operations.connection.tunnel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.client.ConnectionState;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SharedTunnelTest {
    /** The problem of this tunnel's observer route shows whether the tunnel is open, and no process ever starts. */
    private static final Tunnel TUNNEL = new Tunnel.Command("ticketing-no-such-program {local} {host} {port}");

    private final CompletableFuture<Boolean> answer = new CompletableFuture<>();
    private final TunnelPrompts prompts = new TunnelPrompts() {
        @Override
        public Optional<String> secret(String prompt) {
            return Optional.empty();
        }

        @Override
        public boolean confirm(String question) {
            return answer.join();
        }
    };

    private static boolean isClosed(SharedTunnel share) throws InterruptedException {
        Problem problem = share.awaitObserverRoute(List.of(HostPort.DEFAULT)).orElseThrow();
        return problem.code().equals("tunnel.closed");
    }

    @Test
    void theTunnelClosesWithItsLastShare() throws InterruptedException {
        SharedTunnel connection = SharedTunnel.open(TUNNEL, prompts);
        try (SharedTunnel download = SharedTunnel.join(TUNNEL)) {
            assertThat(download.observerRoute()).isSameAs(connection.observerRoute());
            connection.close();
            connection.close();
            assertThat(isClosed(download)).isFalse();
        }
        assertThat(isClosed(connection)).isTrue();
    }

    @Test
    void aConnectionDoesNotInheritATunnelThatCannotAsk() {
        try (SharedTunnel unattended = SharedTunnel.join(TUNNEL);
                SharedTunnel connection = SharedTunnel.open(TUNNEL, prompts)) {
            assertThat(connection.observerRoute()).isNotSameAs(unattended.observerRoute());
        }
    }

    @Test
    void aNewAttemptDoesNotInheritATunnelThatHasGivenUp() throws InterruptedException {
        try (SharedTunnel failed = SharedTunnel.open(TUNNEL, prompts)) {
            // An unsafe host is refused for good, as a declined login is.
            assertThat(failed.awaitClientRoute(List.of(new HostPort("-v", 5225))))
                    .isPresent();
            try (SharedTunnel next = SharedTunnel.open(TUNNEL, prompts)) {
                assertThat(next.observerRoute()).isNotSameAs(failed.observerRoute());
            }
        }
    }

    @Test
    void theReasonOfATunnelCanBeTranslatedAfterItsWayThroughAClient() throws InterruptedException {
        try (SharedTunnel failed = SharedTunnel.join(TUNNEL)) {
            Problem reason = failed.awaitClientRoute(List.of(HostPort.DEFAULT)).orElseThrow();
            Problem reported = new ConnectionState.Waiting(HostPort.DEFAULT, reason, 0).problem();

            assertThat(AppProblem.restored(reported).in(Locale.GERMAN)).isEqualTo(reason.in(Locale.GERMAN));
        }
    }

    @Test
    void aClosedPortBehindSshIsNotAFailureOfTheTunnel() {
        SshHost host = SshHost.parse("bastion");
        String refused = "channel 2: open failed: connect failed: Connection refused";
        String prohibited = "channel 2: open failed: administratively prohibited: open failed";

        assertThat(SharedTunnel.isServerDown(SshMessages.explainForwarding(host, HostPort.DEFAULT, List.of(refused))))
                .isTrue();
        assertThat(SharedTunnel.isServerDown(
                        SshMessages.explainForwarding(host, HostPort.DEFAULT, List.of(prohibited))))
                .isFalse();
    }

    @Test
    void theQuestionClockRunsOnlyWhileAQuestionIsOpen() throws InterruptedException {
        TimedPrompts timed = new TimedPrompts(TUNNEL, prompts);
        assertThat(timed.questionNanos()).isZero();

        Thread.ofVirtual().start(() -> timed.confirm("Trust this key?"));
        await().until(() -> timed.questionNanos() > 0);
        answer.complete(true);
        timed.awaitAnswers();

        long total = timed.questionNanos();
        assertThat(timed.questionNanos()).isPositive().isEqualTo(total);
    }
}
