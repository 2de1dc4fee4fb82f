package io.ticketing.app.drills.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.history.Verdict;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.relay.RelayedConnection;
import io.ticketing.server.relay.RelayedReply;
import io.ticketing.server.relay.RelayedRequest;
import org.junit.jupiter.api.Test;

final class ServiceHistoryTest {
    private static final KeySet KEY = KeySet.of(Key.of("account:1"));
    private static final RelayedConnection CONNECTION =
            new RelayedConnection(1, 0, new HostPort("127.0.0.1", 2), new HostPort("127.0.0.1", 1), WireVersion.V0_3);

    private final ServiceHistory history = new ServiceHistory(3);

    @Test
    void aSecondGrantDuringALeaseIsAViolation() {
        grant(1, 0);
        grant(2, 1);

        assertThat(history.check()).isInstanceOf(Verdict.Broken.class);
    }

    @Test
    void aReleaseWithoutAReplyCanExplainTheNextGrant() {
        grant(1, 0);
        history.requested(CONNECTION, new RelayedRequest.Release(9, KEY, 1, RunBuilder.nanos(0.5)));
        history.closed(CONNECTION, RunBuilder.nanos(0.6));
        grant(2, 1);

        assertThat(history.check()).isEqualTo(new Verdict.Possible(3));
    }

    @Test
    void aHistoryThatDoesNotFitIsNotFullyChecked() {
        for (int id = 1; id <= 4; id++) {
            grant(id, 4 * id);
        }

        assertThat(history.check()).isInstanceOf(Verdict.GaveUp.class);
    }

    private void grant(long id, double second) {
        long nanos = RunBuilder.nanos(second);
        RelayedRequest request = new RelayedRequest.Acquire(id, KEY, id, 10, 3, nanos);
        history.requested(CONNECTION, request);
        history.replied(CONNECTION, new RelayedReply.Answer(request, RelayedReply.Outcome.GRANTED, id, nanos + 1));
    }
}
