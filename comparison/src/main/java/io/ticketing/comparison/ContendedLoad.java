package io.ticketing.comparison;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * 64 tasks, each a virtual thread, take the next of 40,000 shuffled turns over 32 keys, acquire it, yield, add one to a plain
 * counter and release it. An operation is one acquire and its release, acknowledged; what two tasks did to a counter at once, or a
 * token that did not rise, ends the program.
 */
final class ContendedLoad {
    static final int KEYS = 32;
    static final int TASKS = 64;
    static final int OPERATIONS = 40_000;

    private final ComparedLocks locks;
    private final List<Integer> turns = new ArrayList<>();
    private final AtomicInteger next = new AtomicInteger();
    private final int[] counters = new int[KEYS];
    private final long[] tokens = new long[KEYS];
    private final Histogram latency = new ConcurrentHistogram(600_000_000_000L, 3);

    private ContendedLoad(ComparedLocks locks) {
        this.locks = locks;
        for (int key = 0; key < KEYS; key++) {
            turns.addAll(Collections.nCopies(OPERATIONS / KEYS, key));
        }
        Collections.shuffle(turns, new Random(1));
    }

    /**
     * Figures of one run.
     *
     * @param latency in nanoseconds, from acquire to the release's acknowledgement
     */
    record Result(double opsPerSecond, Histogram latency) {
        double millisAt(double percentile) {
            return latency.getValueAtPercentile(percentile) / 1e6;
        }

        @Override
        public String toString() {
            return String.format(
                    "%,.0f ops/s, p50 %.2f ms, p99 %.2f ms, p99.9 %.2f ms",
                    opsPerSecond, millisAt(50), millisAt(99), millisAt(99.9));
        }
    }

    /** Runs once. */
    static Result run(ComparedLocks locks) throws InterruptedException {
        ContendedLoad contention = new ContendedLoad(locks);
        long start = System.nanoTime();
        contention.runTasks();
        double seconds = (System.nanoTime() - start) / 1e9;
        contention.check();
        return new Result(OPERATIONS / seconds, contention.latency);
    }

    private void runTasks() throws InterruptedException {
        try (ExecutorService tasks = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> running = new ArrayList<>();
            for (int i = 0; i < TASKS; i++) {
                running.add(tasks.submit(this::takeTurns));
            }
            for (Future<?> task : running) {
                task.get();
            }
        } catch (ExecutionException failed) {
            throw new IllegalStateException(locks.name() + " failed.", failed.getCause());
        }
    }

    private Void takeTurns() throws InterruptedException {
        for (int turn = next.getAndIncrement(); turn < turns.size(); turn = next.getAndIncrement()) {
            take(turns.get(turn));
        }
        return null;
    }

    @SuppressWarnings("ThreadPriorityCheck") // Yielding only gives a second holder its chance to show.
    private void take(int key) throws InterruptedException {
        long start = System.nanoTime();
        long token = locks.acquire(key);
        if (Long.compareUnsigned(token, tokens[key]) <= 0) {
            throw new IllegalStateException("Token " + token + " of key " + key + " follows " + tokens[key] + ".");
        }
        tokens[key] = token;
        int counter = counters[key];
        Thread.yield();
        counters[key] = counter + 1;
        locks.release(key, token);
        latency.recordValue(System.nanoTime() - start);
    }

    private void check() {
        if (Arrays.stream(counters).anyMatch(counter -> counter != OPERATIONS / KEYS)) {
            throw new IllegalStateException(locks.name() + " let two in at once: " + Arrays.toString(counters));
        }
    }
}
