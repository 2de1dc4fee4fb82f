package io.ticketing.lock;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Tracks the locks that are not released yet, so that {@link Locks} can list them, warn of long holds, and give their
 * holders time to finish when it closes. This class is thread-safe.
 */
final class Holders {
    private static final int MIN_SWEEP_SIZE = 64;

    private final Set<HeldLock> locks = new HashSet<>();
    private int sweepSize = MIN_SWEEP_SIZE;
    private volatile Duration warningLimit = Duration.ZERO;

    synchronized void add(HeldLock lock) {
        // Remove expired locks, because some programs let their leases end and never release them.
        if (locks.size() >= sweepSize) {
            locks.removeIf(known -> known.monotonicNanosLeft() == 0);
            sweepSize = Math.max(MIN_SWEEP_SIZE, 2 * locks.size());
        }
        locks.add(lock);
        lock.warnings.setCommonLimit(warningLimit);
    }

    synchronized void remove(HeldLock lock) {
        locks.remove(lock);
    }

    synchronized void warnAfter(Duration limit) {
        warningLimit = limit;
        unexpired().forEach(lock -> lock.warnings.setCommonLimit(limit));
    }

    boolean warnsOfLongHolds() {
        return !warningLimit.isZero();
    }

    /** Describes the locks that are held now, the oldest first. */
    List<HeldLockInfo> describe() {
        return unexpired().stream()
                .sorted((one, other) -> Long.signum(one.grantNanos - other.grantNanos))
                .map(HeldLockInfo::new)
                .filter(info -> !info.remainingLease().isZero())
                .toList();
    }

    /** Returns the locks that closing waits for. The closing thread cannot release its own locks while it waits. */
    List<HeldLock> awaitedBy(Thread closer) {
        return unexpired().stream()
                .filter(lock -> lock.delaysClosing && !lock.handedBack.isDone())
                .filter(lock -> !lock.acquirer.thread().equals(Optional.of(closer)))
                .toList();
    }

    private synchronized List<HeldLock> unexpired() {
        return locks.stream().filter(lock -> lock.monotonicNanosLeft() > 0).toList();
    }
}
