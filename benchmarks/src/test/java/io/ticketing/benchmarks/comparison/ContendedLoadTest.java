package io.ticketing.benchmarks.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ContendedLoadTest {
    private static final Duration ROUND = Duration.ofSeconds(2);

    private final FakeLocks locks = new FakeLocks();

    /** Grants nothing until 64 threads have asked. Each release advances the fake clock by a millisecond. */
    private static final class FakeLocks implements ComparedLocks {
        final Set<Thread> threads = ConcurrentHashMap.newKeySet();
        final Set<Integer> usedKeys = ConcurrentHashMap.newKeySet();
        final AtomicLong nanos = new AtomicLong();
        final AtomicLong token = new AtomicLong();
        private final CountDownLatch allAsked = new CountDownLatch(ContendedLoad.THREADS);
        private final List<Semaphore> keys = Stream.generate(() -> new Semaphore(1))
                .limit(ContendedLoad.KEYS)
                .toList();

        @Override
        public String name() {
            return "Fake";
        }

        @Override
        public long acquire(int key) throws InterruptedException {
            threads.add(Thread.currentThread());
            usedKeys.add(key);
            allAsked.countDown();
            allAsked.await();
            keys.get(key).acquire();
            return token.incrementAndGet();
        }

        @Override
        public void release(int key, long fencingToken) {
            nanos.addAndGet(1_000_000);
            keys.get(key).release();
        }

        @Override
        public void close() {}
    }

    @Test
    void allThreadsCompeteForTheHotKey() throws InterruptedException {
        try (ContendedLoad load = new ContendedLoad(locks, ThreadKind.VIRTUAL, locks.nanos::get)) {
            load.run(LoadShape.HOT_KEY, ROUND);
        }

        assertThat(locks.threads).hasSize(ContendedLoad.THREADS);
        assertThat(locks.usedKeys).hasSize(1);
    }

    @Test
    void allRoundsUseTheSameThreads() throws InterruptedException {
        try (ContendedLoad load = new ContendedLoad(locks, ThreadKind.VIRTUAL, locks.nanos::get)) {
            for (int round = 0; round < 3; round++) {
                load.run(LoadShape.MANY_KEYS, ROUND);
            }
        }
        assertThat(locks.threads).hasSize(ContendedLoad.THREADS);
    }

    @Test
    void operationsThatEndAfterTheRoundDoNotCountForItsSpeed() throws InterruptedException {
        try (ContendedLoad load = new ContendedLoad(locks, ThreadKind.VIRTUAL, locks.nanos::get)) {
            ContendedLoad.Result result = load.run(LoadShape.MANY_KEYS, ROUND);

            assertThat(result.opsPerSecond()).isBetween(1_000.0 - ContendedLoad.THREADS, 999.5);
            assertThat(result.operations()).isEqualTo(locks.token.get());
        }
    }

    @Test
    void aTokenThatFallsFailsTheRoundAlthoughItsKeyStaysLocked() throws InterruptedException {
        try (ContendedLoad load = new ContendedLoad(locks, ThreadKind.VIRTUAL, locks.nanos::get)) {
            load.run(LoadShape.MANY_KEYS, ROUND);
            locks.token.set(0);

            assertThatThrownBy(() -> load.run(LoadShape.MANY_KEYS, ROUND))
                    .hasMessage("Fake failed.")
                    .cause()
                    .hasMessageContaining(" follows ");
        }
    }
}
