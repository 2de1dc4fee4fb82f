package io.ticketing.lock;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.client.ScriptedClient;
import io.ticketing.protocol.Key;
import io.ticketing.wire.KeepAliveProbe;
import io.ticketing.wire.v03.reply.Busy;
import io.ticketing.wire.v03.reply.Granted;
import io.ticketing.wire.v03.reply.KeepAlive;
import io.ticketing.wire.v03.reply.NotCurrent;
import io.ticketing.wire.v03.reply.Released;
import io.ticketing.wire.v03.reply.TimedOut;
import io.ticketing.wire.v03.request.Acquire;
import io.ticketing.wire.v03.request.Release;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the exchange of a grant through the real client, against a server that the test controls. */
class ReacquisitionTest {
    private static final Key K = Key.of("k");
    private static final Release PROBE = new Release(KeepAliveProbe.TOKEN, KeepAliveProbe.KEY);
    private static final NotCurrent PROBED = new NotCurrent(KeepAliveProbe.TOKEN, KeepAliveProbe.KEY);
    private static final Release RELEASE = new Release(7, K);
    private static final Duration RECONNECT = ofMillis(100);

    @AutoClose
    private final ScriptedClient server = new ScriptedClient();

    private final ManualScheduler time = new ManualScheduler();
    private final LockConnection connection =
            new LockConnection(new SharedClient(server.client, FakeClient::new), 1_024, true, time);
    private final HeldLock old = firstLock();

    private HeldLock firstLock() {
        var lock = new Locks(connection).acquireAsync("k", ofSeconds(1), ofMinutes(1));
        server.reply(new Granted(7, acquire().owner(), K));
        time.advanceTime(Duration.ZERO);
        return lock.resultNow();
    }

    private Acquire acquire() {
        return (Acquire) server.requests().stream()
                .filter(Acquire.class::isInstance)
                .toList()
                .getLast();
    }

    private CompletableFuture<HeldLock> reacquire(int leaseSeconds) {
        var next = Reacquisition.start(connection, old, leaseSeconds);
        assertThat(server.requests()).endsWith(acquire(), PROBE);
        return next;
    }

    private void handOver() {
        server.reply(PROBED);
        assertThat(server.requests()).endsWith(acquire(), PROBE, RELEASE);
        server.reply(new Released(7, K), new Granted(8, acquire().owner(), K));
    }

    private static void assertFails(CompletableFuture<?> next, LockException.Reason reason) {
        assertThat(next.exceptionNow()).hasFieldOrPropertyWithValue("reason", reason);
    }

    @Test
    void theReleaseFollowsOnlyWhenTheAcquireIsQueuedAndEndsTheOldLock() {
        var next = reacquire(30);
        assertThat(acquire().leaseSeconds()).isEqualTo(30);
        assertThat(old.isHeld()).isTrue();
        handOver();

        assertThat(next.resultNow().fencingToken()).isEqualTo(8);
        assertThat(next.resultNow().remainingLease()).hasSeconds(30);
        assertThat(old.isHeld()).isFalse();
        var _ = old.closeAsync();
        assertThat(server.requests()).containsOnlyOnce(RELEASE);
    }

    @ParameterizedTest
    @ValueSource(ints = {30, 90})
    void theNewLockIsListedInPlaceOfTheOldWithANewAgeAndTheCallersThread(int leaseSeconds) {
        time.advanceTime(ofSeconds(10));
        var _ = reacquire(leaseSeconds);
        handOver();

        assertThat(new Locks(connection).heldLocks()).singleElement().satisfies(info -> {
            assertThat(info.fencingToken()).isEqualTo(8);
            assertThat(info.age()).isZero();
            assertThat(info.thread()).contains(Thread.currentThread());
        });
    }

    @Test
    void theNewLockKeepsTheLimitOfTheOldAndCountsItAgain() {
        try (LoggedWarnings log = new LoggedWarnings()) {
            old.warnIfHeldLongerThan(ofSeconds(10));
            time.advanceTime(ofSeconds(9));
            var _ = reacquire(90);
            handOver();

            time.advanceTime(ofSeconds(9));
            assertThat(log.messages()).isEmpty();
            time.advanceTime(ofSeconds(1));
            assertThat(log.messages()).singleElement().asString().contains("k (token 8)");
        }
    }

    @Test
    void theNewLockMayExpireIfTheOldOneMight() {
        try (LoggedWarnings log = new LoggedWarnings()) {
            new Locks(connection).warnOfHoldsLongerThan(ofSeconds(10));
            old.letExpire();
            var _ = reacquire(30);
            handOver();

            time.advanceTime(ofMinutes(2));
            assertThat(log.messages()).isEmpty();
        }
    }

    @Test
    void closingOnlyTheOldLockWarnsOnceAndLeavesTheNewOneToItsHolder() {
        try (LoggedWarnings log = new LoggedWarnings()) {
            var next = reacquire(90);
            handOver();
            old.close();
            old.close();

            assertThat(log.messages()).singleElement().asString().contains("k (token 7)", "k (token 8)", "stays held");
            assertThat(next.resultNow().isHeld()).isTrue();
            assertThat(server.requests()).endsWith(RELEASE);
        }
    }

    @Test
    void closingOnlyTheOldLockWarnsIfAShortenedLeaseHasEnded() {
        try (LoggedWarnings log = new LoggedWarnings()) {
            var _ = reacquire(30);
            handOver();
            time.advanceTime(ofSeconds(30));
            old.close();

            assertThat(log.messages()).singleElement().asString().contains("k (token 8)", "has ended");
        }
    }

    @Test
    void closingOnlyTheOldLockThrowsIfALongerLeaseHasEnded() {
        var _ = reacquire(90);
        handOver();
        time.advanceTime(ofSeconds(90));

        assertThatThrownBy(old::close)
                .hasFieldOrPropertyWithValue("reason", LockException.Reason.LOST)
                .hasMessageContaining("k (token 8)");
    }

    @Test
    void closingSeveralOldLocksWarnsOnceAndNamesTheNewest() {
        try (LoggedWarnings log = new LoggedWarnings()) {
            var second = reacquire(90);
            handOver();
            var _ = Reacquisition.start(connection, second.resultNow(), 120);
            assertThat(server.requests()).endsWith(acquire(), PROBE);
            server.reply(PROBED);
            assertThat(server.requests()).endsWith(new Release(8, K));
            server.reply(new Released(8, K), new Granted(9, acquire().owner(), K));
            old.close();
            second.resultNow().close();

            assertThat(log.messages()).singleElement().asString().contains("k (token 9)");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void closingTheOldLockIsQuietIfTheNewOneWasClosedOrMayExpire(boolean mayExpire) {
        try (LoggedWarnings log = new LoggedWarnings()) {
            var next = reacquire(30);
            handOver();
            if (mayExpire) {
                next.resultNow().letExpire();
            } else {
                var _ = next.resultNow().closeAsync();
                server.reply(new Released(8, K));
            }
            time.advanceTime(ofMinutes(1));
            old.close();

            assertThat(log.messages()).isEmpty();
        }
    }

    @Test
    void aFullQueueLeavesTheOldLockHeld() {
        var next = reacquire(30);
        server.reply(new Busy(acquire().owner(), K), PROBED);

        assertFails(next, LockException.Reason.BUSY);
        assertThat(server.requests()).doesNotContain(RELEASE);
        assertThat(old.isHeld()).isTrue();
    }

    @Test
    void theReplyToAnOlderProbeDoesNotShowThatTheAcquireIsQueued() {
        server.reply(new KeepAlive());
        server.advanceTime(ofSeconds(26));
        assertThat(server.requests()).containsOnlyOnce(PROBE);
        var next = reacquire(30);
        server.reply(PROBED);
        assertThat(server.requests()).doesNotContain(RELEASE);
        handOver();

        assertThat(next.resultNow().fencingToken()).isEqualTo(8);
    }

    @Test
    void probesDoNotPileUpWhenTheAcquireIsResent() {
        var _ = reacquire(30);
        for (int i = 0; i < 2; i++) {
            server.disconnect();
            server.advanceTime(ofSeconds(1));
        }

        assertThat(server.requests()).containsExactly(acquire(), PROBE);
        assertThat(old.isHeld()).isTrue();
    }

    @Test
    void aReleaseIsNotResentBeforeTheAcquireIsQueuedAgain() {
        var next = reacquire(30);
        server.reply(PROBED);
        server.disconnect();
        server.advanceTime(RECONNECT);
        assertThat(server.requests()).containsExactly(acquire(), PROBE);
        handOver();

        assertThat(next.resultNow().fencingToken()).isEqualTo(8);
    }

    @Test
    void aKeyThatTheServerTookBackWithTheConnectionIsAcquiredAgain() {
        var next = reacquire(30);
        server.reply(PROBED);
        server.disconnect();
        server.advanceTime(RECONNECT);
        server.reply(new Granted(9, acquire().owner(), K), PROBED);

        assertThat(next.resultNow().fencingToken()).isEqualTo(9);
    }

    @Test
    void aReleaseInDoubtEndsTheHoldAndIsStillDueAtClosing() {
        var next = reacquire(30);
        server.reply(PROBED);
        server.disconnect();
        server.advanceTime(RECONNECT);
        server.reply(new Busy(acquire().owner(), K), PROBED);
        assertFails(next, LockException.Reason.UNKNOWN);
        assertThat(old.isHeld()).isFalse();
        assertThat(server.requests()).doesNotContain(RELEASE);

        var closing = old.closeAsync();
        assertThat(server.requests()).endsWith(RELEASE);
        server.reply(new NotCurrent(7, K));
        time.advanceTime(Duration.ZERO);
        assertThat(closing).isCompleted();
    }

    @Test
    void anOutageBeforeTheReleaseLeavesTheOldLockHeld() {
        var next = reacquire(30);
        server.stopListening();
        server.disconnect();
        server.advanceTime(ofSeconds(5));

        assertFails(next, LockException.Reason.UNKNOWN);
        assertThat(old.isHeld()).isTrue();
    }

    @Test
    void noReleaseIsSentNearTheEndOfTheWait() {
        var next = reacquire(30);
        time.advanceTime(ofSeconds(3));
        server.reply(PROBED);
        server.reply(new TimedOut(acquire().owner(), K));

        assertFails(next, LockException.Reason.REFUSED);
        assertThat(server.requests()).doesNotContain(RELEASE);
        assertThat(old.isHeld()).isTrue();
    }

    @Test
    void anEarlierWaiterThatKeepsTheKeyIsATimeout() {
        var next = reacquire(30);
        server.reply(PROBED);
        server.reply(new Released(7, K), new TimedOut(acquire().owner(), K));

        assertFails(next, LockException.Reason.TIMED_OUT);
        assertThat(old.isHeld()).isFalse();
    }

    @Test
    void aKeyThatWasFreeShowsThatTheOldLockWasLost() {
        var next = reacquire(30);
        server.reply(new Granted(9, acquire().owner(), K), PROBED);

        assertFails(next, LockException.Reason.LOST);
        assertThat(server.requests()).endsWith(new Release(9, K));
    }

    @Test
    void aKeyWithAnotherHolderShowsThatTheOldLockWasLost() {
        var next = reacquire(30);
        server.reply(PROBED);
        server.reply(new NotCurrent(7, K), new TimedOut(acquire().owner(), K));

        assertFails(next, LockException.Reason.LOST);
    }

    @Test
    void closingWaitsForAShorteningButNotForItsLock() {
        var closing = closeOnAnotherThread();
        var next = reacquire(30);
        assertThat(closing).isNotDone();
        handOver();

        assertThat(closing).isDone();
        assertThat(next.resultNow().isHeld()).isTrue();
        assertThat(server.requests()).endsWith(RELEASE);
    }

    @Test
    void closingWaitsForALongerLeaseAndRefusesTheNext() {
        var next = reacquire(60);
        var closing = closeOnAnotherThread();
        handOver();
        assertFails(Reacquisition.start(connection, next.resultNow(), 60), LockException.Reason.REFUSED);
        assertThat(closing).isNotDone();

        var _ = next.resultNow().closeAsync();
        assertThat(server.requests()).endsWith(new Release(8, K));
        server.reply(new Released(8, K));
        assertThat(closing).isDone();
    }

    /** Closing does not wait for the locks of its own thread. */
    private CompletableFuture<Void> closeOnAnotherThread() {
        CompletableFuture<CompletableFuture<Void>> started = new CompletableFuture<>();
        Thread.ofPlatform()
                .start(() -> started.complete(connection.drain(ofMinutes(10).toNanos())));
        return started.join();
    }

    @Test
    void closingDoesNotWaitForALockThatWasShortenedEarlier() {
        var _ = reacquire(30);
        handOver();

        assertThat(closeOnAnotherThread()).isDone();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void closingWaitsForALongerLeaseThatFollowsAShortening(boolean isInFlight) {
        var shortened = reacquire(30);
        handOver();
        var longer = Reacquisition.start(connection, shortened.resultNow(), 90);
        assertThat(server.requests()).endsWith(acquire(), PROBE);
        var early = isInFlight ? closeOnAnotherThread() : null;
        server.reply(PROBED);
        assertThat(server.requests()).endsWith(new Release(8, K));
        server.reply(new Released(8, K), new Granted(9, acquire().owner(), K));
        var closing = early == null ? closeOnAnotherThread() : early;
        assertThat(closing).isNotDone();

        var _ = longer.resultNow().closeAsync();
        assertThat(server.requests()).endsWith(new Release(9, K));
        server.reply(new Released(9, K));
        assertThat(closing).isDone();
    }

    @Test
    void closingWaitsUntilTheNewLeaseEndsAndNotOnlyTheOld() {
        var _ = reacquire(90);
        var closing = closeOnAnotherThread();
        handOver();

        time.advanceTime(ofSeconds(89));
        assertThat(closing).isNotDone();
        time.advanceTime(ofSeconds(1));
        assertThat(closing).isDone();
    }
}
