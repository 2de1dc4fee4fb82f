package io.ticketing.integrations;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ClientOptions;
import io.ticketing.client.ConnectionState;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.client.WireTap;
import io.ticketing.lock.HeldLock;
import io.ticketing.lock.LockException;
import io.ticketing.lock.Locks;
import io.ticketing.lock.TicketingLock;
import io.ticketing.net.Route;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.config.LockLimits;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LocksOnServerTest {
    /** This duration is longer than the test's timeout, so that no test can pass because a lease expired. */
    private static final Duration LONG = ofMinutes(4);

    @AutoClose
    private final LockServer server = new LockServer();

    @ParameterizedTest
    @EnumSource
    void threadsOfSeveralProgramsHoldInTurnWithRisingTokens(WireVersion wire) throws Exception {
        List<Locks> programs = List.of(server.connect(wire), server.connect(wire));
        AtomicLong lastToken = new AtomicLong();
        List<Future<?>> turns = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(6)) {
            for (int i = 0; i < 60; i++) {
                TicketingLock lock = programs.get(i % 2).asLock("k", LONG);
                turns.add(threads.submit(() -> {
                    lock.lock();
                    try {
                        long token = lock.held().fencingToken();
                        assertThat(lastToken.getAndSet(token)).isLessThan(token);
                        assertThat(server.keyCount()).isOne();
                        assertThat(lastToken).hasValue(token);
                    } finally {
                        lock.unlock();
                    }
                }));
            }
        }
        for (Future<?> turn : turns) {
            turn.get();
        }
        assertThat(server.keyCount()).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void anInterruptedWaiterDoesNotKeepTheKeyFromTheNext(WireVersion wire) throws Exception {
        Locks locks = server.connect(wire);
        HeldLock first = locks.acquire("k", LONG, LONG);
        FutureTask<Boolean> waiting = new FutureTask<>(() -> {
            locks.asLock("k", LONG).lockInterruptibly();
            return true;
        });
        Thread waiter = Thread.startVirtualThread(waiting);
        server.awaitWaiter();
        waiter.interrupt();
        assertThatThrownBy(waiting::get).hasCauseInstanceOf(InterruptedException.class);
        first.close();
        assertThat(locks.acquire("k", LONG, LONG).fencingToken()).isEqualTo(first.fencingToken() + 2);
    }

    @Test
    void lockAndUnlockOutlastAnInterruptionAndKeepItsFlag() throws Exception {
        Locks locks = server.connect(WireVersion.V0_3);
        HeldLock first = locks.acquire("k", LONG, LONG);
        Lock lock = locks.asLock("k", LONG);
        FutureTask<Boolean> waiting = new FutureTask<>(() -> {
            lock.lock();
            try {
                assertThat(Thread.currentThread().isInterrupted()).isTrue();
            } finally {
                lock.unlock();
            }
            return Thread.interrupted();
        });
        Thread waiter = Thread.startVirtualThread(waiting);
        server.awaitWaiter();
        waiter.interrupt();
        first.close();
        assertThat(waiting.get()).isTrue();
        assertThat(server.keyCount()).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void whatFollowsAnAsyncGrantMayBlockOnTheSameConnection(WireVersion wire) throws Exception {
        Locks locks = server.connect(wire);
        HeldLock first = locks.acquire("k", LONG, LONG);
        var done = locks.acquireAsync("k", LONG, LONG).thenAccept(HeldLock::close);
        first.close();
        done.get();
        assertThat(server.keyCount()).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void closingALockThatWasReleasedByForceThrowsAndSparesTheNextHolder(WireVersion wire) throws Exception {
        Locks locks = server.connect(wire);
        HeldLock first = locks.acquire("k", LONG, LONG);
        server.forceRelease("k");
        assertThat(locks.tryAcquire("k", LONG)).isPresent();
        assertThatThrownBy(first::close).hasFieldOrPropertyWithValue("reason", LockException.Reason.LOST);
        assertThat(locks.tryAcquire("k", LONG)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void closingTheConnectionFinishesReleasesEndsWaitsAndKeepsHeldLocks(WireVersion wire) throws Exception {
        Locks locks = server.connect(wire);
        locks.acquire("held", LONG, LONG);
        var waiting = locks.acquireAsync("held", LONG, LONG);
        var _ = locks.acquire("released", LONG, LONG).closeAsync();
        locks.close(Duration.ZERO);
        assertThatThrownBy(waiting::get).hasCauseInstanceOf(LockException.class).hasMessageContaining("closed");
        assertThat(server.keyCount()).isOne();
    }

    @ParameterizedTest
    @EnumSource
    void aLockCanBeReleasedAfterClosing(WireVersion wire) throws Exception {
        Locks locks = server.connect(wire);
        HeldLock held = locks.acquire("k", LONG, LONG);
        locks.close();
        assertThat(server.keyCount()).isOne();
        held.close();
        assertThat(server.keyCount()).isZero();
    }

    @Test
    void aReleaseAfterClosingNeedsNoTokenFile(@TempDir Path folder) throws Exception {
        String token = "made-up-token-0123456789";
        Path file = Files.writeString(folder.resolve("token"), token);
        try (LockServer guarded = new LockServer(LockLimits.DEFAULT, ClientToken.of(token))) {
            HeldLock held;
            try (Locks locks = Locks.connect(ClientOptions.to(guarded.address(WireVersion.V0_4)), Route.DIRECT, file)) {
                held = locks.acquire("k", LONG, LONG);
            }
            Files.delete(file);
            Thread.currentThread().interrupt();
            held.close();
            assertThat(Thread.interrupted()).isTrue();
            assertThat(guarded.keyCount()).isZero();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aHolderThatReacquiresKeepsItsKeyFromThoseWhoOnlyTry(WireVersion wire) throws Exception {
        Locks standby = server.connect(wire);
        HeldLock lock = server.connect(wire).acquire("k", LONG, LONG);
        AtomicBoolean isOver = new AtomicBoolean();
        FutureTask<Boolean> tookOver = new FutureTask<>(() -> {
            while (!isOver.get()) {
                if (standby.tryAcquire("k", LONG).isPresent()) {
                    return true;
                }
            }
            return false;
        });
        Thread.startVirtualThread(tookOver);
        long first = lock.fencingToken();
        for (int step = 0; step < 50; step++) {
            lock = lock.reacquire(LONG);
        }
        isOver.set(true);

        assertThat(tookOver.get()).isFalse();
        assertThat(server.tokenOf("k")).isEqualTo(lock.fencingToken()).isEqualTo(first + 50);
        lock.close();
        assertThat(server.keyCount()).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void aGrantToAWaiterThatClosingTurnedAwayGoesToTheNext(WireVersion wire) throws Exception {
        Locks other = server.connect(wire);
        Locks closing = server.connect(wire);
        HeldLock first = other.acquire("k", LONG, LONG);
        var _ = closing.acquireAsync("k", LONG, LONG);
        server.awaitWaiter();
        closing.close(Duration.ZERO);
        server.awaitWaiters(0);
        first.close();
        assertThat(other.acquire("k", LONG, LONG).fencingToken()).isGreaterThan(first.fencingToken());
    }

    @ParameterizedTest
    @EnumSource
    void moreThreadsThanRequestsInFlightAllGetTheirTurnAndLeaveRoomForOtherKeys(WireVersion wire) throws Exception {
        Locks locks = server.connect(wire);
        HeldLock first = locks.acquire("hot", LONG, LONG);
        List<Future<?>> turns = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 1_200; i++) {
                turns.add(threads.submit(() -> {
                    locks.acquire("hot", LONG, LONG).close();
                    return true;
                }));
            }
            server.awaitWaiters(512);
            locks.acquire("other", LONG, LONG).close();
            first.close();
        }
        for (Future<?> turn : turns) {
            turn.get();
        }
        assertThat(server.keyCount()).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void aReleaseJustBeforeClosingLeavesNoKeyWithTheClientsOwnWaiters(WireVersion wire) {
        KeySet key = KeySet.of(Key.of("k"));
        TicketingClient client = NettyTicketingClient.open(ClientOptions.to(server.address(wire)));
        var first = (AcquireOutcome.Granted)
                client.acquire(new AcquireRequest(key, 240, 240, 1)).join();
        for (int owner = 2; owner <= 9; owner++) {
            var _ = client.acquire(new AcquireRequest(key, 240, 240, owner));
        }
        server.awaitWaiters(8);
        // The tap runs on the I/O thread, so the client is closed before it can read the next grant.
        CompletableFuture<Boolean> closing = new CompletableFuture<>();
        var _ = client.release(new ReleaseRequest(key, first.fencingToken()), new WireTap() {
            @Override
            public void sent(byte[] frame) {
                client.close();
                closing.complete(true);
            }

            @Override
            public void received(byte[] frame) {}
        });
        closing.join();
        client.close();

        assertThat(server.keyCount()).isZero();
    }

    @Test
    void theListenerOfTheConnectionMayAcquireReleaseAndClose() throws Exception {
        CompletableFuture<Locks> connecting = new CompletableFuture<>();
        CompletableFuture<ConnectionState> closed = new CompletableFuture<>();
        AtomicBoolean hasAcquired = new AtomicBoolean();
        ClientOptions options = ClientOptions.to(server.address(WireVersion.V0_3))
                .withOnConnection(state -> {
                    if (state instanceof ConnectionState.Connected) {
                        try (Locks locks = connecting.join()) {
                            var _ = locks.tryAcquire("kept", LONG);
                            var _ = locks.tryAcquire("released", LONG)
                                    .orElseThrow()
                                    .closeAsync();
                            hasAcquired.set(true);
                        }
                    } else if (state instanceof ConnectionState.Closed) {
                        closed.complete(state);
                    }
                });

        connecting.complete(Locks.connect(options));

        closed.get();
        assertThat(hasAcquired).isTrue();
        assertThat(server.keyCount()).isOne();
    }
}
