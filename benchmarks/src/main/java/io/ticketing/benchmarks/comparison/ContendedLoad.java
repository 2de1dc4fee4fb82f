package io.ticketing.benchmarks.comparison;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * The load of a comparison. Each of up to 64 threads takes the next of up to 32 keys from a shuffled list, acquires
 * it, yields, increments an unsynchronized counter and releases the key. An operation is one acquire and its
 * acknowledged release. A round fails if two threads held a key at once, or if a fencing token did not increase. Only
 * one thread may call {@link #run}.
 */
final class ContendedLoad implements AutoCloseable {
    static final int KEYS = 32;
    static final List<String> KEY_NAMES =
            IntStream.range(0, KEYS).mapToObj(key -> "bench-" + key).toList();
    static final int THREADS = 64;
    private static final int OPERATIONS_PER_KEY = 1_250;
    private static final Duration STALL_TIMEOUT = Duration.ofMinutes(2);

    private final ComparedLocks locks;
    private final LongSupplier nanoTime;
    /** All rounds use the same threads, as a service does. Hazelcast gets slower with each new thread that takes a lock. */
    private final ExecutorService threads;

    private final List<Integer> keyOrder = new ArrayList<>();
    private final AtomicLong nextIndex = new AtomicLong();
    private final long[] counters = new long[KEYS];
    private final long[] tokens = new long[KEYS];

    ContendedLoad(ComparedLocks locks, ThreadKind kind, LongSupplier nanoTime) {
        this.locks = locks;
        this.nanoTime = nanoTime;
        this.threads = Executors.newFixedThreadPool(THREADS, kind.factory());
        for (int key = 0; key < KEYS; key++) {
            keyOrder.addAll(Collections.nCopies(OPERATIONS_PER_KEY, key));
        }
        Collections.shuffle(keyOrder, new Random(1));
    }

    /**
     * The result of one round.
     *
     * @param opsPerSecond the rate of the operations that finished within the round; later ones are left out, because
     *     fewer threads are working by then
     * @param latency the nanoseconds from the acquire to the acknowledgement of the release, for all operations
     */
    record Result(double opsPerSecond, Histogram latency) {
        long operations() {
            return latency.getTotalCount();
        }

        double millisAt(double percentile) {
            return latency.getValueAtPercentile(percentile) / 1e6;
        }
    }

    /** Starts operations for the given duration, and returns when the last one has finished. */
    Result run(LoadShape shape, Duration length) throws InterruptedException {
        Histogram latency = new ConcurrentHistogram(600_000_000_000L, 3);
        LongAdder endedInTime = new LongAdder();
        long endNanos = nanoTime.getAsLong() + length.toNanos();
        CompletionService<Void> running = new ExecutorCompletionService<>(threads);
        for (int i = 0; i < shape.tasks; i++) {
            var _ = running.submit(() -> {
                endedInTime.add(operateUntil(endNanos, shape.keys, latency));
                return null;
            });
        }
        awaitAll(running, shape.tasks, length.plus(STALL_TIMEOUT));
        if (Arrays.stream(counters).sum() != nextIndex.get()) {
            throw new IllegalStateException(locks.name() + " let two threads hold a key at once.");
        }
        return new Result(endedInTime.sum() * 1e9 / length.toNanos(), latency);
    }

    /**
     * Waits for the threads in the order in which they finish. A thread that failed may have left a key locked, and its
     * failure must not wait behind the threads that are now blocked.
     */
    private void awaitAll(CompletionService<Void> running, int tasks, Duration timeout) throws InterruptedException {
        try {
            for (int i = 0; i < tasks; i++) {
                Future<Void> ended = running.poll(timeout.toNanos(), TimeUnit.NANOSECONDS);
                if (ended == null) {
                    throw new IllegalStateException(locks.name() + " has stopped answering.");
                }
                ended.get();
            }
        } catch (ExecutionException failed) {
            throw new IllegalStateException(locks.name() + " failed.", failed.getCause());
        }
    }

    /** Returns how many of this thread's operations ended before {@code endNanos}. */
    private long operateUntil(long endNanos, int keys, Histogram latency) throws InterruptedException {
        long endedInTime = 0;
        long startNanos = nanoTime.getAsLong();
        while (startNanos - endNanos < 0) {
            operate(keyOrder.get((int) (nextIndex.getAndIncrement() % keyOrder.size())) % keys);
            long nowNanos = nanoTime.getAsLong();
            latency.recordValue(nowNanos - startNanos);
            endedInTime += nowNanos - endNanos < 0 ? 1 : 0;
            startNanos = nowNanos;
        }
        return endedInTime;
    }

    // Acquires the key, checks that its fencing token has increased, increments its counter and releases the key. The
    // thread yields while it holds the key, which makes it more likely that a second holder is detected.
    @SuppressWarnings("ThreadPriorityCheck")
    private void operate(int key) throws InterruptedException {
        long token = locks.acquire(key);
        if (locks.hasFencingTokens() && Long.compareUnsigned(token, tokens[key]) <= 0) {
            throw new IllegalStateException("Token " + token + " of key " + key + " follows " + tokens[key] + ".");
        }
        tokens[key] = token;
        long counter = counters[key];
        Thread.yield();
        counters[key] = counter + 1;
        locks.release(key, token);
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
