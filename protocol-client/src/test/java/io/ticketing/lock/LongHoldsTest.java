package io.ticketing.lock;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.spi.IThrowableProxy;
import io.ticketing.client.ReleaseOutcome;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the list of held locks, and the warnings about holds that pass a limit or their lease. */
class LongHoldsTest {
    private static final Duration LIMIT = ofSeconds(10);
    private static final Duration LEASE = ofSeconds(60);

    private final ManualScheduler time = new ManualScheduler();
    private final FakeClient client = new FakeClient();
    private final LockConnection connection = client.lockConnection(time);
    private final Locks locks = new Locks(connection);

    @AutoClose
    private final LoggedWarnings log = new LoggedWarnings();

    @BeforeEach
    void grantAtOnce() {
        client.meanwhile = client::grant;
    }

    private HeldLock take(String key) {
        return locks.tryAcquire(key, LEASE).orElseThrow();
    }

    private IThrowableProxy loggedStack() {
        assertThat(log.events()).hasSize(1);
        return log.events().getFirst().getThrowableProxy();
    }

    private static List<String> methodsOf(IThrowableProxy stack) {
        return Arrays.stream(stack.getStackTraceElementProxyArray())
                .map(frame -> frame.getStackTraceElement().getMethodName())
                .toList();
    }

    private static void callTheDatabase(Semaphore reply) {
        reply.acquireUninterruptibly();
    }

    @Test
    void heldLocksAreListedOldestFirst() {
        take("first");
        time.advanceTime(ofSeconds(5));
        var _ = locks.acquireAsync("second", Duration.ZERO, LEASE);
        time.advanceTime(ofSeconds(2));

        assertThat(locks.heldLocks())
                .extracting(
                        HeldLockInfo::key,
                        HeldLockInfo::fencingToken,
                        HeldLockInfo::age,
                        HeldLockInfo::remainingLease,
                        HeldLockInfo::thread)
                .containsExactly(
                        tuple("first", 1L, ofSeconds(7), ofSeconds(53), Optional.of(Thread.currentThread())),
                        tuple("second", 2L, ofSeconds(2), ofSeconds(58), Optional.empty()));
    }

    @Test
    void releasedAndExpiredLocksAreNotListed() {
        take("expired");
        time.advanceTime(LEASE);
        take("released").close();
        take("held").letExpire();
        time.moveTimeOfDay(ofSeconds(20));
        assertThat(locks.heldLocks())
                .extracting(HeldLockInfo::key, HeldLockInfo::age)
                .containsExactly(tuple("held", ofSeconds(20)));

        time.moveTimeOfDay(LEASE);
        assertThat(locks.heldLocks()).isEmpty();
    }

    @Test
    void withoutALimitAHoldHasNoTimerAndNoStackAndMayExpireSilently() {
        HeldLock lock = take("k");
        time.advanceTime(ofSeconds(2));
        assertThat(time.hasTimers()).isFalse();
        assertThat(lock.acquirer.call()).isEmpty();

        time.advanceTime(LEASE);
        assertThat(log.messages()).isEmpty();
    }

    @Test
    void aReleaseWithinTheLimitIsSilentAndLeavesNoTimer() {
        locks.warnOfHoldsLongerThan(LIMIT);
        HeldLock lock = take("k");
        time.advanceTime(LIMIT.minusNanos(1));
        lock.close();

        assertThat(time.hasTimers()).isFalse();
        assertThat(log.messages()).isEmpty();
    }

    @Test
    void theLimitAndTheEndOfTheLeaseAreEachLoggedOnce() {
        locks.warnOfHoldsLongerThan(LIMIT);
        take("k");
        time.advanceTime(LIMIT);
        assertThat(log.messages()).singleElement().asString().contains("k (token 1)", "10000 ms", "50000 ms");

        locks.warnOfHoldsLongerThan(ofSeconds(20));
        time.advanceTime(ofSeconds(49));
        assertThat(log.messages()).hasSize(1);
        time.advanceTime(ofSeconds(1));
        assertThat(log.messages()).hasSize(2).last().asString().contains("The lease of k (token 1) has ended");
        assertThat(time.hasTimers()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theWarningShowsWhereTheHolderIsNowAndWhereItAcquired(boolean isVirtual) throws InterruptedException {
        locks.warnOfHoldsLongerThan(LIMIT);
        Semaphore reply = new Semaphore(0);
        Thread.Builder builder = isVirtual ? Thread.ofVirtual() : Thread.ofPlatform();
        Thread holder = builder.name("billing-1").start(() -> {
            take("k");
            callTheDatabase(reply);
        });
        try {
            await().until(() -> reply.hasQueuedThreads() && holder.getState() == Thread.State.WAITING);
            time.advanceTime(LIMIT);
        } finally {
            reply.release();
            holder.join();
        }

        assertThat(log.messages().getFirst()).endsWith("by thread \"billing-1\" #" + holder.threadId() + ".");
        assertThat(methodsOf(loggedStack())).contains("callTheDatabase").doesNotContain("take");
        assertThat(methodsOf(loggedStack().getCause())).contains("take");
    }

    @Test
    void forAThreadThatHasEndedTheWarningShowsWhereItAcquired() throws InterruptedException {
        locks.warnOfHoldsLongerThan(LIMIT);
        Thread.ofPlatform().start(() -> take("k")).join();
        time.advanceTime(LIMIT);

        assertThat(log.messages().getFirst()).endsWith("which has ended.");
        assertThat(methodsOf(loggedStack())).contains("take");
    }

    @Test
    void forAnAsynchronousAcquireTheWarningShowsTheCall() {
        locks.warnOfHoldsLongerThan(LIMIT);
        var _ = locks.acquireAsync("k", Duration.ZERO, LEASE);
        time.advanceTime(LIMIT);

        assertThat(log.messages().getFirst()).endsWith("acquired asynchronously.");
        assertThat(methodsOf(loggedStack())).contains("acquireAsync");
    }

    @Test
    void aLockThatIsReleasedBeforeItsWarningIsWrittenGetsNoStackOfOtherWork() {
        locks.warnOfHoldsLongerThan(LIMIT);
        HeldLock lock = take("k");
        var _ = time.after(LIMIT.toNanos(), lock::close);
        time.advanceTime(LIMIT);

        assertThat(loggedStack().getMessage()).isEqualTo("The lock was acquired here.");
    }

    @Test
    void aLimitAppliesToLocksThatAreHeldAlreadyAndZeroTurnsItOff() {
        take("k");
        time.advanceTime(ofSeconds(30));
        locks.warnOfHoldsLongerThan(LIMIT);
        time.advanceTime(Duration.ZERO);
        assertThat(log.messages()).hasSize(1);

        locks.warnOfHoldsLongerThan(Duration.ZERO);
        assertThat(time.hasTimers()).isFalse();
    }

    @Test
    void aLockWithALongerLimitOfItsOwnWarnsOnlyAtTheEndOfItsLease() {
        locks.warnOfHoldsLongerThan(LIMIT);
        take("leader").warnIfHeldLongerThan(ChronoUnit.FOREVER.getDuration());
        time.advanceTime(ofMinutes(5));

        assertThat(log.messages()).singleElement().asString().contains("has ended");
    }

    @Test
    void aFloodOfWarningsIsCountedAndDisplacesNoOtherMessage() {
        for (int i = 0; i < 1_100; i++) {
            var _ = locks.acquireAsync("k" + i, Duration.ZERO, LEASE);
        }
        locks.warnOfHoldsLongerThan(LIMIT);
        CompletableFuture<Boolean> other = new CompletableFuture<>();
        var _ = time.after(LIMIT.toNanos(), () -> connection.log.write(() -> other.complete(true)));
        time.advanceTime(LIMIT);
        assertThat(other).isDone();
        assertThat(log.messages()).hasSize(1_025).last().asString().endsWith("left out: 76.");

        time.advanceTime(LEASE);
        assertThat(log.messages()).hasSize(2_050).last().asString().endsWith("left out: 76.");
    }

    @Test
    void aNegativeLimitIsRefused() {
        assertThatIllegalArgumentException().isThrownBy(() -> locks.warnOfHoldsLongerThan(ofSeconds(-1)));
        assertThatIllegalArgumentException().isThrownBy(() -> take("k").warnIfHeldLongerThan(ofSeconds(-1)));
    }

    @Test
    void aMarkerIsSilent() {
        locks.warnOfHoldsLongerThan(LIMIT);
        HeldLock marker = take("seen:1").letExpire();
        time.advanceTime(ofMinutes(5));

        assertThatThrownBy(marker::close).isInstanceOf(LockException.class);
        assertThat(log.messages()).isEmpty();
    }

    @Test
    void aMarkerKeepsNoStack() {
        locks.warnOfHoldsLongerThan(LIMIT);

        assertThat(take("seen:1").letExpire().acquirer.call()).isEmpty();
    }

    @Test
    void aLateReleaseIsLoggedWithoutALimit() {
        HeldLock lock = take("k");
        time.advanceTime(ofSeconds(63));

        assertThatThrownBy(lock::close).isInstanceOf(LockException.class);
        lock.close();
        assertThat(log.messages()).singleElement().asString().contains("k (token 1)", "63000 ms", "60 s");
    }

    @Test
    void aReleaseThatASuspendedMachineMadeLateIsLogged() {
        HeldLock lock = take("k");
        time.moveTimeOfDay(ofSeconds(90));
        client.releaseOutcome = new ReleaseOutcome.NotCurrent();

        assertThatThrownBy(lock::close).isInstanceOf(LockException.class);
        assertThat(log.messages()).singleElement().asString().contains("90000 ms");
    }

    @Test
    void aClockThatIsSetForwardCausesNoWarning() {
        locks.warnOfHoldsLongerThan(LIMIT);
        HeldLock lock = take("k");
        time.moveTimeOfDay(ofMinutes(60));
        time.advanceTime(ofSeconds(5));
        lock.close();

        assertThat(log.messages()).isEmpty();
    }

    @Test
    void aForcedReleaseIsNotCalledLate() {
        client.releaseOutcome = new ReleaseOutcome.NotCurrent();

        assertThatThrownBy(take("k")::close).isInstanceOf(LockException.class);
        assertThat(log.messages()).isEmpty();
    }

    @Test
    void controlCharactersInKeysAndThreadNamesAreEscaped() throws InterruptedException {
        String key = "a{}\u001b[2J";
        locks.warnOfHoldsLongerThan(LIMIT);
        Thread.ofPlatform().name("one\ntwo").start(() -> take(key)).join();
        time.advanceTime(LIMIT);

        HeldLockInfo info = locks.heldLocks().getFirst();
        assertThat(info.key()).isEqualTo(key);
        assertThat(List.of(info.toString(), log.messages().getFirst()))
                .allSatisfy(line -> assertThat(line).contains("a{}\\u{1B}[2J", "one\\u{A}two"));
    }
}
