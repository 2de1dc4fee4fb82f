package io.ticketing.app.operations.recording.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.session.ObserveOnlyConnections;
import io.ticketing.observer.ObserverSession;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.HostPort;
import io.ticketing.testing.TestPorts;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The server sends its keys and then nothing more, and nothing answers a request for its history. */
@Timeout(30)
class ServerAssessorTest {
    private final HostPort address = TestPorts.next();
    private final AtomicLong elapsedNanos = new AtomicLong();

    @Test
    void theWaitForEventsThatNeverArriveEnds() throws InterruptedException {
        try (ServerAssessor assessor = assessor(Welcome.newBuilder().setHeartbeatMillis(1_000))) {
            assertThat(assessor.assess().diagnosis().scope()).matches(DiagnosisScope::isCatchingUp);
            assertThat(elapsedNanos).hasValueGreaterThan(TimeUnit.SECONDS.toNanos(135));
        }
    }

    @Test
    void aHistoryThatFailsEndsTheLoadingEvenOnASilentConnection() throws InterruptedException {
        try (ServerAssessor assessor = assessor(Welcome.newBuilder().setKeepsHistory(true))) {
            assertThat(assessor.assess().diagnosis().scope().loading()).isEmpty();
            assertThat(assessor.history()).isInstanceOf(HistoryOutcome.Failed.class);
        }
    }

    /** Once the keys are there, ten seconds pass at each look at the time. */
    private ServerAssessor assessor(Welcome.Builder welcome) {
        ObserveOnlyConnections.SessionOpener network = (node, _, signals) -> {
            signals.accept(new Signal.Connected(node, welcome.setServerId("s").build()));
            signals.accept(new Signal.Snapshot(List.of(), 0, System.nanoTime()));
            return new ObserverSession() {
                @Override
                public void subscribe(ObserverSubscription subscription) {}

                @Override
                public void close() {}
            };
        };
        return new ServerAssessor(
                new ServerAnalysis(new Target("", address, address), network, new AnalysisRequest()),
                server -> elapsedNanos.addAndGet(server.state().link().isLive() ? TimeUnit.SECONDS.toNanos(10) : 0));
    }
}
