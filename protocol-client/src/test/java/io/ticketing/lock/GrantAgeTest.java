package io.ticketing.lock;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.client.AcquireRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GrantAgeTest {
    private static final Duration LEASE = ofSeconds(30);
    private static final Duration WAIT = ofSeconds(200);

    private final ManualScheduler time = new ManualScheduler();
    private final FakeClient client = new FakeClient();
    private final Locks locks = new Locks(client.lockConnection(time));

    private void grant() {
        client.grant();
        time.advanceTime(Duration.ZERO);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aGrantThatMayHaveExpiredInAPauseIsReleasedAndAskedForAgain(boolean hasTimerRunFirst) {
        var waiting = locks.acquireAsync("k", WAIT, LEASE);
        time.advanceTime(ofSeconds(5));
        time.pause(ofSeconds(45));
        if (hasTimerRunFirst) {
            time.advanceTime(Duration.ZERO);
        }
        grant();
        assertThat(waiting).isNotDone();
        assertThat(client.releasedTokens).containsExactly(1L);
        assertThat(client.acquires).extracting(AcquireRequest::waitSeconds).containsExactly(200, 150);
        grant();
        assertThat(waiting.resultNow().remainingLease()).isEqualTo(LEASE);
    }

    @Test
    void aSuspendedMachineCountsThoughItsMonotonicClockStoodStillAndTheGrantIsRetransmittedLate() {
        var waiting = locks.acquireAsync("k", WAIT, LEASE);
        time.moveTimeOfDay(ofSeconds(40));
        time.advanceTime(ofSeconds(20));
        grant();
        assertThat(waiting).isNotDone();
        assertThat(client.releasedTokens).containsExactly(1L);
    }

    @Test
    void aShortPauseIsTakenOffTheLease() {
        var waiting = locks.acquireAsync("k", WAIT, LEASE);
        time.advanceTime(ofSeconds(100));
        time.pause(ofSeconds(4));
        grant();
        assertThat(waiting.resultNow().remainingLease()).hasMillis(25_750);
    }

    @Test
    void pausesInARowCountFromTheFirstAndMayTakeHalfTheLeaseAtMost() {
        var waiting = locks.acquireAsync("k", WAIT, LEASE);
        time.pause(ofSeconds(8));
        time.advanceTime(ofMillis(100));
        time.pause(ofSeconds(8));
        grant();
        assertThat(waiting).isNotDone();
    }

    @Test
    void aPauseLongBeforeTheGrantDoesNotShortenTheLease() {
        var waiting = locks.acquireAsync("k", WAIT, LEASE);
        time.pause(ofSeconds(40));
        time.advanceTime(ofSeconds(100));
        grant();
        assertThat(waiting.resultNow().remainingLease()).hasMillis(29_750);
    }

    @Test
    void aPauseBeforeAResendDoesNotShortenTheLease() {
        var waiting = locks.acquireAsync("k", WAIT, LEASE);
        time.pause(ofSeconds(60));
        client.lastTap.sent(new byte[0]);
        time.advanceTime(ofSeconds(20));
        grant();
        assertThat(waiting.resultNow().remainingLease()).hasMillis(29_750);
    }

    @Test
    void aStaleGrantAfterTheWaitIsRetriedOnceAndThenSuggestsALongerLease() {
        var waiting = locks.acquireAsync("k", ofSeconds(10), LEASE);
        for (int i = 0; i < 2; i++) {
            time.pause(ofMinutes(1));
            grant();
        }
        assertThat(client.acquires).extracting(AcquireRequest::waitSeconds).containsExactly(10, 0);
        assertThat(client.releasedTokens).containsExactly(1L, 2L);
        assertThat(waiting.exceptionNow())
                .hasFieldOrPropertyWithValue("reason", LockException.Reason.REFUSED)
                .hasMessageContaining("longer lease");
    }

    @Test
    void aSlowReplyWithoutAPauseYieldsTheRemainingLease() {
        var waiting = locks.acquireAsync("k", Duration.ZERO, ofSeconds(1));
        time.advanceTime(ofMillis(700));
        grant();
        assertThat(waiting.resultNow().remainingLease()).hasMillis(300);
    }

    @Test
    void aHolderIsNotifiedWithinASecondOfALeaseThatEndedDuringASuspension() {
        client.meanwhile = client::grant;
        List<String> told = new ArrayList<>();
        HeldLock lock = locks.tryAcquire("k", LEASE).orElseThrow().onLost(() -> told.add("lost"));
        time.moveTimeOfDay(LEASE);
        assertThat(lock.isHeld()).isFalse();
        time.advanceTime(ofSeconds(1));
        assertThat(told).containsExactly("lost");
    }

    @Test
    void settingTheClockBackDoesNotLengthenALease() {
        client.meanwhile = client::grant;
        HeldLock lock = locks.tryAcquire("k", LEASE).orElseThrow();
        time.moveTimeOfDay(Duration.ofHours(-1));
        time.advanceTime(ofSeconds(10));
        assertThat(lock.remainingLease()).hasSeconds(20);
    }

    @Test
    void aShortStallEachSecondDoesNotAddUpToOneLongPause() {
        var waiting = locks.acquireAsync("k", WAIT, LEASE);
        for (int i = 0; i < 100; i++) {
            time.advanceTime(ofMillis(600));
            time.pause(ofMillis(400));
        }
        grant();
        assertThat(waiting.resultNow().remainingLease()).isBetween(ofSeconds(27), ofMillis(29_350));
    }

    @Test
    void aLongPauseIsNotForgottenBecauseShortOnesFollow() {
        var waiting = locks.acquireAsync("k", WAIT, LEASE);
        time.pause(ofSeconds(40));
        for (int i = 0; i < 20; i++) {
            time.advanceTime(ofMillis(600));
            time.pause(ofMillis(400));
        }
        grant();
        assertThat(waiting).isNotDone();
    }

    @ParameterizedTest
    @ValueSource(ints = {300, 500, 501})
    void aLeaseOfOneSecondOutlastsAPauseOfUpToHalfOfIt(int pauseMillis) {
        var waiting = locks.acquireAsync("k", WAIT, ofSeconds(1));
        time.advanceTime(ofSeconds(5));
        time.pause(ofMillis(pauseMillis));
        grant();
        assertThat(waiting.isDone()).isEqualTo(pauseMillis <= 500);
    }
}
