package io.ticketing.lock;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.Refusal;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LocksTest {
    private static final Duration LEASE = ofSeconds(30);

    private final ManualScheduler time = new ManualScheduler();
    private final FakeClient client = new FakeClient();
    private final Locks locks = new Locks(client.lockConnection(time));
    private final List<String> told = new ArrayList<>();

    private HeldLock watchedLock() {
        client.meanwhile = client::grant;
        return locks.tryAcquire("k", LEASE)
                .orElseThrow()
                .onLeaseEnding(ofSeconds(5), () -> told.add("ending"))
                .onLost(() -> told.add("lost"));
    }

    private void answerAfter(Duration delay, AcquireOutcome outcome) {
        time.advanceTime(delay);
        client.lastAcquire.complete(outcome);
        time.advanceTime(Duration.ZERO);
    }

    private static LockException.Reason reasonOf(Future<?> failed) {
        return ((LockException) failed.exceptionNow()).reason();
    }

    private static void assertLost(Runnable call) {
        assertThatThrownBy(call::run)
                .hasFieldOrPropertyWithValue("reason", LockException.Reason.LOST)
                .hasMessageContaining("k (token 1)");
    }

    @Test
    void aHolderIsNotifiedBeforeAndWhenItsLeaseEnds() {
        HeldLock lock = watchedLock();
        time.advanceTime(ofMillis(24_999));
        assertThat(told).isEmpty();
        time.advanceTime(ofMillis(1));
        assertThat(told).containsExactly("ending");
        assertThat(lock.remainingLease()).hasSeconds(5);
        time.advanceTime(ofSeconds(5));
        assertThat(told).containsExactly("ending", "lost");
        assertThat(lock.isHeld()).isFalse();
        assertLost(lock::close);
        lock.onLost(() -> told.add("late"));
        time.advanceTime(LEASE);
        assertThat(told).containsExactly("ending", "lost", "late");
    }

    @Test
    void aLockClosedInTimeIsReleasedOnceAndLeavesNoTimer() {
        HeldLock lock = watchedLock();
        lock.close();
        lock.close();
        assertThat(client.releasedTokens).containsExactly(1L);
        assertThat(lock.remainingLease()).isZero();
        time.advanceTime(ofSeconds(1));
        assertThat(time.hasTimers()).isFalse();
    }

    @Test
    void aForcedReleaseIsDetectedWhenTheHolderReleases() {
        client.releaseOutcome = new ReleaseOutcome.NotCurrent();
        var closing = watchedLock().closeAsync();
        time.advanceTime(LEASE);
        assertThat(reasonOf(closing)).isEqualTo(LockException.Reason.LOST);
        assertThat(told).containsExactly("lost");
    }

    @Test
    void aReleaseWithoutReplyIsNoLoss() {
        client.releaseOutcome = new ReleaseOutcome.Unknown("No reply.");
        watchedLock().close();
        time.advanceTime(LEASE);
        assertThat(told).isEmpty();
    }

    @Test
    void theLeaseCountsFromTheRequestOrFromShortlyBeforeAQueuedGrant() {
        var atOnce = locks.acquireAsync("k", Duration.ZERO, ofMillis(29_001));
        answerAfter(ofSeconds(2), new AcquireOutcome.Granted(1));
        assertThat(atOnce.resultNow().remainingLease()).hasSeconds(28);
        var queued = locks.acquireAsync("k", ofSeconds(60), LEASE);
        answerAfter(ofSeconds(40), new AcquireOutcome.Granted(2));
        assertThat(queued.resultNow().remainingLease()).hasMillis(29_750);
    }

    @Test
    void aRequestThatWasSentAgainWaitedOnlyForTheRest() {
        var paused = locks.acquireAsync("k", ofSeconds(60), LEASE);
        time.advanceTime(ofSeconds(58));
        client.lastTap.sent(new byte[0]);
        answerAfter(ofSeconds(22), new AcquireOutcome.Granted(1));
        assertThat(paused.resultNow().remainingLease()).hasSeconds(10);
    }

    @Test
    void aCallerTakesOverAnAbandonedRequestAndGetsItsGrant() {
        locks.acquireAsync("k", LEASE, LEASE).cancel(false);
        var next = locks.acquireAsync("k", LEASE, LEASE);
        answerAfter(ofSeconds(1), new AcquireOutcome.Granted(7));
        assertThat(client.acquires).hasSize(1);
        assertThat(next.resultNow().fencingToken()).isEqualTo(7);
        assertThat(client.releasedTokens).isEmpty();
    }

    @Test
    void aCallerThatTookOverARequestWaitsItsFullTime() {
        locks.acquireAsync("k", ofSeconds(10), LEASE).cancel(false);
        time.advanceTime(ofSeconds(6));
        var next = locks.acquireAsync("k", ofSeconds(10), LEASE);
        answerAfter(ofSeconds(4), new AcquireOutcome.TimedOut());
        assertThat(next).isNotDone();
        assertThat(client.acquires).extracting(AcquireRequest::waitSeconds).containsExactly(10, 6);
    }

    @Test
    void onlyAWaitingRequestWithTheSameKeyLeaseAndWaitIsTakenOver() {
        locks.acquireAsync("k", LEASE, LEASE).cancel(false);
        locks.acquireAsync("other", LEASE, LEASE).cancel(false);
        locks.acquireAsync("k", LEASE, ofSeconds(1)).cancel(false);
        locks.acquireAsync("k", ofSeconds(1), LEASE).cancel(false);
        locks.acquireAsync("k", Duration.ZERO, LEASE).cancel(false);
        locks.acquireAsync("k", Duration.ZERO, LEASE).cancel(false);
        assertThat(client.acquires).hasSize(6);
    }

    @Test
    void shortWaitsForAHeldKeyShareOneQueuedRequest() {
        for (int i = 0; i < 50; i++) {
            var waiting = locks.acquireAsync("k", ofMillis(10), LEASE);
            answerAfter(ofMillis(1), new AcquireOutcome.TimedOut());
            time.advanceTime(ofMillis(9));
            assertThat(reasonOf(waiting)).isEqualTo(LockException.Reason.TIMED_OUT);
        }
        assertThat(client.acquires)
                .filteredOn(request -> request.waitSeconds() > 0)
                .hasSize(1);
    }

    @Test
    void aGrantAfterAnInterruptionIsReleased() {
        client.meanwhile = Thread.currentThread()::interrupt;
        assertThatThrownBy(() -> locks.acquire("k", LEASE, LEASE)).isInstanceOf(InterruptedException.class);
        client.grant();
        assertThat(client.releasedTokens).containsExactly(1L);
    }

    @Test
    void anInterruptedThreadAsksForNothing() {
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> locks.acquire("k", LEASE, LEASE)).isInstanceOf(InterruptedException.class);
        assertThat(client.acquires).isEmpty();
    }

    @Test
    void aGrantJustBeforeOrAfterACancellationIsReleased() {
        locks.acquireAsync("k", LEASE, LEASE).cancel(false);
        client.grant();
        var overtaken = locks.acquireAsync("k", LEASE, LEASE);
        client.grant();
        overtaken.cancel(false);
        time.advanceTime(Duration.ZERO);
        assertThat(client.releasedTokens).containsExactly(1L, 2L);
    }

    @Test
    void aCancelledWaitAsksNoMore() {
        locks.acquireAsync("k", ofMinutes(10), LEASE).cancel(false);
        answerAfter(ofSeconds(255), new AcquireOutcome.TimedOut());
        assertThat(client.acquires).hasSize(1);
    }

    @Test
    void aLongWaitIsSeveralRequestsAndOutlastsALostReply() {
        var waiting = locks.acquireAsync("k", ofMinutes(5), LEASE);
        answerAfter(ofSeconds(255), new AcquireOutcome.TimedOut());
        answerAfter(ofSeconds(5), new AcquireOutcome.Unknown("No reply."));
        answerAfter(ofMillis(39_750), new AcquireOutcome.TimedOut());
        assertThat(client.acquires).extracting(AcquireRequest::waitSeconds).containsExactly(255, 45, 40);
        assertThat(reasonOf(waiting)).isEqualTo(LockException.Reason.TIMED_OUT);
    }

    @Test
    void aWaitOfMillisecondsEndsOnTimeAndItsLateGrantIsReleased() {
        var waiting = locks.acquireAsync("k", ofMillis(100), LEASE);
        answerAfter(ofMillis(99), new AcquireOutcome.TimedOut());
        assertThat(waiting).isNotDone();
        time.advanceTime(ofMillis(1));
        assertThat(reasonOf(waiting)).isEqualTo(LockException.Reason.TIMED_OUT);
        client.grant();
        assertThat(client.releasedTokens).containsExactly(2L);
    }

    @Test
    void aFreeKeyIsGrantedThoughTheWaitIsShorterThanTheRoundTrip() {
        var waiting = locks.acquireAsync("k", ofMillis(1), LEASE);
        answerAfter(ofMillis(50), new AcquireOutcome.Granted(7));
        assertThat(waiting.resultNow().fencingToken()).isEqualTo(7);
    }

    @Test
    void aServiceThatFailsIsNotTakenForAHeldKey() {
        client.isConnected = false;
        Map<AcquireOutcome, LockException.Reason> reasons = Map.of(
                new AcquireOutcome.Busy(),
                LockException.Reason.BUSY,
                new AcquireOutcome.Unknown("No reply."),
                LockException.Reason.UNKNOWN,
                new AcquireOutcome.Moved(HostPort.DEFAULT),
                LockException.Reason.REFUSED,
                new AcquireOutcome.Refused(new Refusal(Refusal.Reason.NO_CONNECTION, "None.")),
                LockException.Reason.REFUSED);
        reasons.forEach((outcome, reason) -> {
            var waiting = locks.acquireAsync("k", ofMillis(1_500), LEASE);
            answerAfter(ofSeconds(2), outcome);
            assertThat(reasonOf(waiting)).isEqualTo(reason);
        });
    }

    @Test
    void aConnectionThatIsLostDuringTheWaitIsNotTakenForAHeldKey() {
        var waiting = locks.acquireAsync("k", ofMillis(1_500), LEASE);
        client.isConnected = false;
        answerAfter(ofSeconds(2), new AcquireOutcome.Unknown("No reply."));
        assertThat(reasonOf(waiting)).isEqualTo(LockException.Reason.UNKNOWN);
    }

    @Test
    void noSentenceFollowsAMessageOfTheSystem() {
        var waiting = locks.acquireAsync("k", ofMillis(1_500), LEASE);
        client.isConnected = false;
        answerAfter(ofSeconds(2), new AcquireOutcome.Unknown("Connection reset"));
        assertThat(waiting.exceptionNow()).hasMessageEndingWith("until the lease ends. Connection reset");
    }

    @Test
    void aNodeWithoutALeaderIsNotTakenForAHeldKey() {
        var waiting = locks.acquireAsync("k", ofMillis(1_500), LEASE);
        client.lastTap.received(new byte[0]);
        answerAfter(ofSeconds(2), new AcquireOutcome.Refused(new Refusal(Refusal.Reason.NO_LEADER, "None.")));
        assertThat(reasonOf(waiting)).isEqualTo(LockException.Reason.REFUSED);
    }

    @ParameterizedTest
    @ValueSource(longs = {-1, 0, 65_536, Long.MAX_VALUE})
    void aLeaseOutOfRangeIsRejected(long seconds) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> locks.tryAcquire("k", ofSeconds(seconds)))
                .withMessageContaining("at most 65535 seconds");
    }

    @Test
    void aLockIsReentrantAndOnlyItsThreadCanUnlockIt() {
        client.meanwhile = client::grant;
        TicketingLock lock = locks.asLock("k", LEASE);
        assertThat(lock.tryLock()).isTrue();
        assertThat(locks.asLock("k", LEASE).tryLock()).isTrue();
        assertThatThrownBy(CompletableFuture.runAsync(lock::unlock, Thread::startVirtualThread)::join)
                .hasCauseInstanceOf(IllegalMonitorStateException.class);
        lock.unlock();
        assertThat(client.releasedTokens).isEmpty();
        lock.unlock();
        assertThat(client.releasedTokens).containsExactly(1L);
        assertThatThrownBy(lock::unlock).isInstanceOf(IllegalMonitorStateException.class);
    }

    @Test
    void aThreadThatNeverUnlocksGetsOneExceptionPerLossAndThenANewGrant() {
        client.meanwhile = client::grant;
        TicketingLock lock = locks.asLock("k", LEASE);
        for (int token = 1; token <= 3; token++) {
            assertThat(lock.tryLock()).isTrue();
            assertThat(lock.held().fencingToken()).isEqualTo(token);
            time.advanceTime(LEASE);
            assertThatThrownBy(lock::tryLock).hasFieldOrPropertyWithValue("reason", LockException.Reason.LOST);
        }
        for (int i = 0; i < 2; i++) {
            assertThat(lock.tryLock()).isTrue();
            lock.unlock();
        }
        assertThat(client.releasedTokens).containsExactly(4L, 5L);
    }

    @Test
    void aNestedSectionGetsNoNewTokenAfterTheOuterLeaseEnded() {
        client.meanwhile = client::grant;
        TicketingLock lock = locks.asLock("k", LEASE);
        assertThat(lock.tryLock()).isTrue();
        time.advanceTime(LEASE);
        assertLost(lock::lock);
        assertThat(client.acquires).hasSize(1);
        assertThat(lock.held().fencingToken()).isEqualTo(1);
        assertLost(lock::unlock);
    }

    @Test
    void afterAClockStepAThreadDoesNotQueueBehindItsOwnGrant() {
        client.meanwhile = client::grant;
        TicketingLock lock = locks.asLock("k", LEASE);
        assertThat(lock.tryLock()).isTrue();
        time.moveTimeOfDay(ofMinutes(60));
        assertLost(lock::lock);
        assertLost(lock::lock);
        assertThat(client.acquires).hasSize(1);
        time.advanceTime(LEASE);
        assertThat(lock.tryLock()).isTrue();
    }

    @Test
    void afterAClockStepOnlyAConfirmedReleaseShowsThatTheLockWasKept() {
        Map.of(
                        new ReleaseOutcome.Released(), false,
                        new ReleaseOutcome.NotCurrent(), true,
                        new ReleaseOutcome.Unknown("No reply."), true)
                .forEach((outcome, isLost) -> {
                    HeldLock lock = watchedLock();
                    time.moveTimeOfDay(ofMinutes(60));
                    time.advanceTime(ofSeconds(2));
                    client.releaseOutcome = outcome;
                    var closing = lock.closeAsync();
                    time.advanceTime(Duration.ZERO);
                    assertThat(closing).isDone();
                    assertThat(closing.isCompletedExceptionally())
                            .as("%s", outcome)
                            .isEqualTo(isLost);
                });
    }

    @Test
    void theHoldsOfEndedThreadsAreForgottenAndThoseOfLiveOnesKept() throws InterruptedException {
        client.meanwhile = client::grant;
        ThreadHolds holds = new ThreadHolds();
        Key key = Key.of("k");
        TicketingLock lock = new TicketingLock(locks, holds, key, LEASE);
        assertThat(lock.tryLock()).isTrue();
        List<Thread> ended = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            ended.add(Thread.startVirtualThread(lock::lock));
            ended.getLast().join();
        }
        assertThat(ended)
                .filteredOn(thread -> holds.get(new ThreadHolds.Holder(thread, key)) != null)
                .hasSizeBetween(1, 64);
        assertThat(lock.held().fencingToken()).isEqualTo(1);
    }

    @Test
    void aThreadWhoseLeaseEndedCannotReenterWhileAnotherHoldsTheKey() {
        client.meanwhile = client::grant;
        TicketingLock lock = locks.asLock("k", LEASE);
        assertThat(lock.tryLock()).isTrue();
        time.advanceTime(LEASE);
        client.meanwhile = () -> client.lastAcquire.complete(new AcquireOutcome.TimedOut());
        assertLost(lock::tryLock);
        assertThat(lock.tryLock()).isFalse();
        assertLost(lock::unlock);
    }

    @Test
    void anOuterSectionReportsItsLossAlthoughAnInnerOneLockedAgain() {
        client.meanwhile = client::grant;
        TicketingLock lock = locks.asLock("k", LEASE);
        assertThat(lock.tryLock()).isTrue();
        time.advanceTime(LEASE);
        assertLost(lock::tryLock);
        assertThat(lock.tryLock()).isTrue();
        lock.unlock();
        assertThat(client.releasedTokens).containsExactly(2L);
        assertLost(lock::unlock);
        assertThatThrownBy(lock::unlock).isInstanceOf(IllegalMonitorStateException.class);
    }

    @Test
    void everyNameHasAKeyOfItsOwnThatNeverChanges() {
        assertThat(LockNames.toKey("größe:1")).isEqualTo("größe:1");
        assertThat(LockNames.toKey("a b"))
                .isEqualTo("a_b#c8687a08aa5d6ed2044328fa6a697ab8e96dc34291e8c2034ae8c38e6fcc6d65");
        assertThat(Stream.of("", "ä".repeat(99), "ä".repeat(100))
                        .map(LockNames::toKey)
                        .map(Key::of))
                .doesNotHaveDuplicates();
    }
}
