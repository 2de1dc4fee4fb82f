package io.ticketing.lock;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The locks that have not been released yet, so that closing can give their holders time to finish. Safe for any thread. */
final class Holders {
    private static final int MIN_SWEEP_SIZE = 64;

    /** The thread is the one that blocked for the lock; an asynchronous acquire has none. */
    private final Map<HeldLock, Optional<Thread>> locks = new HashMap<>();

    private int sweepSize = MIN_SWEEP_SIZE;

    synchronized void add(HeldLock lock, Optional<Thread> thread) {
        // Some programs let their leases end and never release.
        if (locks.size() >= sweepSize) {
            locks.keySet().removeIf(HeldLock::hasExpired);
            sweepSize = Math.max(MIN_SWEEP_SIZE, 2 * locks.size());
        }
        locks.put(lock, thread);
    }

    synchronized void remove(HeldLock lock) {
        locks.remove(lock);
    }

    /** The releases to come, except those of this thread's locks: it cannot release them while it waits. */
    synchronized List<CompletableFuture<?>> releasesOfOtherThreads() {
        Optional<Thread> current = Optional.of(Thread.currentThread());
        List<CompletableFuture<?>> releases = new ArrayList<>();
        locks.forEach((lock, thread) -> {
            if (!thread.equals(current) && !lock.hasExpired()) {
                releases.add(lock.releaseBegun);
            }
        });
        return releases;
    }
}
