package io.ticketing.lock;

import java.time.Duration;
import java.util.Optional;

/**
 * Describes a lock at the moment when {@link Locks#heldLocks()} was called. It cannot release the lock. This class is
 * thread-safe.
 */
public final class HeldLockInfo {
    private final HeldLock lock;
    private final Duration age;
    private final Duration remainingLease;

    HeldLockInfo(HeldLock lock) {
        this.lock = lock;
        this.age = lock.age();
        this.remainingLease = lock.remainingLease();
    }

    /** Returns the exact key, which may contain control characters. {@link #toString} escapes them. */
    public String key() {
        return lock.key();
    }

    /** Returns the {@linkplain HeldLock#fencingToken() fencing token}, which is unsigned. */
    public long fencingToken() {
        return lock.fencingToken();
    }

    /** Returns the time since the grant arrived. It starts again with each {@link HeldLock#reacquire}. */
    public Duration age() {
        return age;
    }

    /** Returns the {@linkplain HeldLock#remainingLease() remaining lease}, which is positive. */
    public Duration remainingLease() {
        return remainingLease;
    }

    /**
     * Returns the thread that acquired the lock, or empty after {@link Locks#acquireAsync}. That thread may have ended,
     * or have passed the lock to another.
     */
    public Optional<Thread> thread() {
        return lock.acquirer.thread();
    }

    /** Returns one line for a log. Its wording may change. */
    @Override
    public String toString() {
        return lock + ", held for " + age.toMillis() + " ms with " + remainingLease.toMillis()
                + " ms of its lease left, acquired " + lock.acquirer.describe();
    }
}
