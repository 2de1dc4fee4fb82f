package io.ticketing.app.drills.faults.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.server.relay.RelayedConnection;
import io.ticketing.server.relay.RelayedReply.Outcome;
import io.ticketing.server.relay.RelayedRequest;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClientEndingTest {
    private static final int PID = 100;

    private final FakeTraffic fake = new FakeTraffic();
    private final RelayedConnection connection = fake.connect(PID);

    @Test
    void aClientThatReleasedItsLockHasFinishedOnceItsProcessEnds() {
        work();
        fake.close(connection);
        assertThat(ending()).isEmpty();

        assertThat(endingAfter(0)).contains(ClientEnding.FINISHED);
    }

    @Test
    void aHolderThatSurvivedAFailoverHasFinished() {
        fake.grant(connection, "k", 1);
        killNode();
        RelayedConnection next = fake.connect(PID);
        fake.release(next, "k", 1);
        fake.close(next);

        assertThat(endingAfter(0)).contains(ClientEnding.FINISHED);
    }

    @Test
    void anIdleClientThatEndsRightAfterACutIsReported() {
        work();
        killNode();

        assertThat(endingAfter(500)).contains(ClientEnding.CUT);
    }

    @Test
    void anIdleClientThatOutlivesACutHasFinished() {
        work();
        killNode();

        assertThat(endingAfter(10_000)).contains(ClientEnding.FINISHED);
    }

    @Test
    void aHolderThatGivesUpLongAfterACutIsReported() {
        fake.grant(connection, "k", 1);
        killNode();

        assertThat(endingAfter(60_000)).contains(ClientEnding.CUT);
    }

    @Test
    void aLockThatWasNotReleasedIsReported() {
        fake.grant(connection, "k", 1);
        fake.close(connection);

        assertThat(endingAfter(0)).contains(ClientEnding.UNRELEASED);
    }

    @Test
    void aLockThatExpiredBeforeLaterWorkIsNotReported() {
        fake.grant(connection, "old", 9);
        fake.passMillis(60_000);
        work();
        fake.close(connection);

        assertThat(endingAfter(0)).contains(ClientEnding.FINISHED);
    }

    @Test
    void aReleaseWithoutAReplyIsReported() {
        fake.grant(connection, "k", 1);
        fake.traffic.requested(connection, new RelayedRequest.Release(99, FakeTraffic.keys("k"), 1, fake.nanos()));
        fake.close(connection);

        assertThat(endingAfter(0)).contains(ClientEnding.UNANSWERED);
    }

    @Test
    void aRefusedReleaseIsReported() {
        fake.grant(connection, "k", 1);
        fake.refuseRelease(connection, "k", 1);
        fake.close(connection);

        assertThat(endingAfter(0)).contains(ClientEnding.FAILED);
    }

    @Test
    void aFailedAcquireIsReportedAlthoughAnotherLockWasReleasedAfterIt() {
        fake.grant(connection, "outer", 1);
        fake.answer(connection, Outcome.BUSY);
        fake.release(connection, "outer", 1);
        fake.close(connection);

        assertThat(endingAfter(0)).contains(ClientEnding.FAILED);
    }

    private void work() {
        fake.grant(connection, "k", 1);
        fake.release(connection, "k", 1);
        fake.passMillis(10);
    }

    private void killNode() {
        fake.traffic.noteKill(connection.node());
        fake.close(connection);
        fake.passMillis(10);
    }

    private Optional<ClientEnding> endingAfter(long millis) {
        fake.passMillis(millis);
        fake.ended.add((long) PID);
        fake.passMillis(1_000);
        return ending();
    }

    private Optional<ClientEnding> ending() {
        return ClientEnding.of(fake.client(1), Duration.ofSeconds(3).toNanos());
    }
}
