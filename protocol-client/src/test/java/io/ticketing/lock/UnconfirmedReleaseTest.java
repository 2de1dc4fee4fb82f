package io.ticketing.lock;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.ticketing.client.Refusal;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.problem.Problem;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class UnconfirmedReleaseTest {
    private static final Duration LEASE = ofMinutes(2);
    /** The virtual wall clock starts just before 22:13:20. */
    private static final String LEASE_END = "2023-11-14T22:15:19Z";

    private final ManualScheduler time = new ManualScheduler();
    private final FakeClient client = new FakeClient();
    private final Locks locks = new Locks(client.lockConnection(time));
    private final Logger logger = (Logger) LoggerFactory.getLogger(HeldLock.class);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @BeforeEach
    void listen() {
        log.start();
        logger.addAppender(log);
        client.meanwhile = client::grant;
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(log);
    }

    private void closeALockWith(Refusal.Reason reason) {
        client.releaseOutcome = new ReleaseOutcome.Refused(new Refusal(reason, "No."));
        locks.tryAcquire("k", LEASE).orElseThrow().close();
    }

    private List<String> warnings() {
        return log.list.stream()
                .filter(event -> event.getLevel().equals(Level.WARN))
                .map(ILoggingEvent::getFormattedMessage)
                .toList();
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
        assertThat(warnings()).singleElement().asString().contains("k (token 1)", "repeated", LEASE_END);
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
        assertThat(warnings()).hasSize(2).last().asString().contains("k (token 1)", "given up", LEASE_END);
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
        assertThat(warnings()).isEmpty();
    }

    @Test
    void withoutRetriesAReleaseIsSentOnce() {
        client.releaseOutcome = new ReleaseOutcome.Unknown("No reply.");
        new Locks(new LockConnection(new SharedClient(client, FakeClient::new), 1, false, time))
                .tryAcquire("k", LEASE)
                .orElseThrow()
                .close();

        assertThat(attemptsInTheNext(LEASE)).isZero();
        assertThat(warnings()).singleElement().asString().contains("given up", LEASE_END);
    }
}
