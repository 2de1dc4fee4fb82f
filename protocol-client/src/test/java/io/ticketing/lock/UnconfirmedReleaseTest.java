package io.ticketing.lock;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.client.Refusal;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.problem.Problem;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UnconfirmedReleaseTest {
    private static final Duration LEASE = ofMinutes(2);
    /** The virtual wall clock starts just before 22:13:20. */
    private static final String LEASE_END = "2023-11-14T22:15:19Z";

    private final ManualScheduler time = new ManualScheduler();
    private final FakeClient client = new FakeClient();
    private final Locks locks = new Locks(client.lockConnection(time));

    @AutoClose
    private final LoggedWarnings log = new LoggedWarnings();

    @BeforeEach
    void grantAtOnce() {
        client.meanwhile = client::grant;
    }

    private void closeALockWith(Refusal.Reason reason) {
        client.releaseOutcome = new ReleaseOutcome.Refused(new Refusal(reason, "No."));
        locks.tryAcquire("k", LEASE).orElseThrow().close();
    }

    private int attemptsInTheNext(Duration period) {
        client.releasedTokens.clear();
        time.advanceTime(period);
        return client.releasedTokens.size();
    }

    @Test
    void aReleaseIsRepeatedUntilItIsConfirmedAndWarnsOnce() {
        closeALockWith(Refusal.Reason.AUTH_FAILED);
        time.advanceTime(ofMinutes(1));
        client.releaseOutcome = new ReleaseOutcome.Released();

        assertThat(attemptsInTheNext(ofSeconds(30))).isOne();
        locks.close();
        assertThat(log.messages()).singleElement().asString().contains("k (token 1)", "repeated", LEASE_END);
    }

    @Test
    void aRejectedClientStopsAtTheEndOfTheLease() {
        closeALockWith(Refusal.Reason.AUTH_FAILED);

        assertThat(attemptsInTheNext(LEASE)).isEqualTo(120);
        assertThat(attemptsInTheNext(LEASE)).isZero();
    }

    @Test
    void aReleaseOutlastsItsLeaseWhileTheServerIsDown() {
        closeALockWith(Refusal.Reason.NO_CONNECTION);
        time.advanceTime(LEASE.multipliedBy(2));
        client.releaseOutcome = new ReleaseOutcome.Released();

        assertThat(attemptsInTheNext(LEASE)).isOne();
    }

    @Test
    void closingMakesALastAttemptAndSaysWhatStaysLocked() {
        closeALockWith(Refusal.Reason.AUTH_FAILED);
        locks.close();

        assertThat(client.releasedTokens).containsExactly(1L, 1L);
        assertThat(log.messages()).hasSize(2).last().asString().contains("k (token 1)", "given up", LEASE_END);
        time.advanceTime(LEASE);
        assertThat(time.hasTimers()).isFalse();
    }

    @Test
    void theReleaseOfAnAbandonedGrantIsRepeatedToo() {
        client.meanwhile = () -> {};
        client.releaseOutcome = new ReleaseOutcome.Unknown("No reply.");
        locks.acquireAsync("k", LEASE, LEASE).cancel(false);
        client.grant();
        client.releaseOutcome = new ReleaseOutcome.Released();

        assertThat(attemptsInTheNext(LEASE)).isOne();
    }

    @Test
    void aGrantThatIsGoneAfterALostReplyNeedsNoRepetitionAndNoWarning() {
        client.releaseOutcome = new ReleaseOutcome.Unknown(Problem.of("lost.release", "k"));
        locks.tryAcquire("k", LEASE).orElseThrow().close();

        assertThat(attemptsInTheNext(LEASE)).isZero();
        assertThat(log.messages()).isEmpty();
    }

    @Test
    void withoutRetriesAReleaseIsSentOnce() {
        client.releaseOutcome = new ReleaseOutcome.Unknown("No reply.");
        new Locks(new LockConnection(new SharedClient(client, FakeClient::new), 1, false, time))
                .tryAcquire("k", LEASE)
                .orElseThrow()
                .close();

        assertThat(attemptsInTheNext(LEASE)).isZero();
        assertThat(log.messages()).singleElement().asString().contains("given up", LEASE_END);
    }
}
