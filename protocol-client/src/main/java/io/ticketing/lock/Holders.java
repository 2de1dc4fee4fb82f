package io.ticketing.lock;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks the locks that are not released yet, so that {@link Locks#close} can give their holders time to finish. This
 * class is thread-safe.
 */
final class Holders {
    private static final int MIN_SWEEP_SIZE = 64;

    /** Maps each lock to the thread that blocked for it. An asynchronous acquire has no thread. */
    private final Map<HeldLock, Optional<Thread>> locks = new HashMap<>();

    private int sweepSize = MIN_SWEEP_SIZE;

    synchronized void add(HeldLock lock, Optional<Thread> thread) {
        // Remove expired locks, because some programs let their leases end and never release them.
        if (locks.size() >= sweepSize) {
            locks.keySet().removeIf(known -> known.monotonicNanosLeft() == 0);
            sweepSize = Math.max(MIN_SWEEP_SIZE, 2 * locks.size());
        }
        locks.put(lock, thread);
    }

    synchronized void remove(HeldLock lock) {
        locks.remove(lock);
    }

    /**
     * Returns the unexpired locks except those of the current thread, which cannot release its locks while it waits.
     */
    synchronized List<HeldLock> ofOtherThreads() {
        Optional<Thread> current = Optional.of(Thread.currentThread());
        List<HeldLock> others = new ArrayList<>();
        locks.forEach((lock, thread) -> {
            if (!thread.equals(current) && lock.monotonicNanosLeft() > 0) {
                others.add(lock);
            }
        });
        return others;
    }
}
