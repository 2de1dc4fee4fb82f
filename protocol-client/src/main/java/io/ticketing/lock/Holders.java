package io.ticketing.lock;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The locks that have not been released yet, so that closing can give their holders time to finish. Safe for any thread. */
final class Holders {
    private static final int MIN_SWEEP_SIZE = 64;

    /** The thread is the one that blocked for the lock; an asynchronous acquire has none. */
    private final Map<HeldLock, Optional<Thread>> locks = new HashMap<>();

    private int sweepSize = MIN_SWEEP_SIZE;

    synchronized void add(HeldLock lock, Optional<Thread> thread) {
        // Some programs let their leases end and never release.
        if (locks.size() >= sweepSize) {
            locks.keySet().removeIf(known -> known.monotonicNanosLeft() == 0);
            sweepSize = Math.max(MIN_SWEEP_SIZE, 2 * locks.size());
        }
        locks.put(lock, thread);
    }

    synchronized void remove(HeldLock lock) {
        locks.remove(lock);
    }

    /** Leaves out the locks of this thread, because it cannot release them while it waits. */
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
