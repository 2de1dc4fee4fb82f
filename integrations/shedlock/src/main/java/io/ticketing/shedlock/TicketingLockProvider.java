package io.ticketing.shedlock;

import io.ticketing.lock.HeldLock;
import io.ticketing.lock.LockException;
import io.ticketing.lock.LockNames;
import io.ticketing.lock.Locks;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A ShedLock provider that keeps its locks in Ticketing. {@code lockAtMostFor} is the lease. A task gets its fencing
 * token from {@link TaskLease#current()}. This class is thread-safe.
 *
 * <p>If a task ends within {@code lockAtLeastFor}, its lock is {@linkplain HeldLock#reacquire exchanged} for one whose
 * lease is a little longer than the rest of that time. The lock is released when that time is over, and if the program
 * has exited by then, its lease ends by itself. If the exchange fails, a warning is logged, and the old lock is kept.
 *
 * <p>The service cannot extend a lease. {@code LockExtender} therefore throws {@link UnsupportedOperationException},
 * and this class does not implement {@code ExtensibleLockProvider}, which {@code KeepAliveLockProvider} needs.
 */
public final class TicketingLockProvider implements LockProvider {
    private static final Logger LOG = LoggerFactory.getLogger(TicketingLockProvider.class);
    /** A new lease is rounded up to this unit, so it cannot save less. */
    private static final Duration LEASE_UNIT = Duration.ofSeconds(1);
    /**
     * How long the lease outlasts {@code lockAtLeastFor}, so that a running program's release arrives before the lease
     * ends. To alerts and to the diagnosis, a lease that expires looks like a holder that hangs.
     */
    private static final Duration RELEASE_MARGIN = Duration.ofMillis(250);

    private final Locks locks;
    private final String keyPrefix;

    /**
     * Creates a provider.
     *
     * @param locks the connection to the service, which the caller must close
     * @param keyPrefix the text that is put before each task's name to form its key, such as {@code "billing:jobs:"}
     */
    public TicketingLockProvider(Locks locks, String keyPrefix) {
        this.locks = locks;
        this.keyPrefix = keyPrefix;
    }

    /**
     * Acquires the task's lock without waiting, or returns empty if the lock is held.
     *
     * @throws LockException if the service fails, so that an outage is not mistaken for a task that is running
     *     elsewhere
     * @throws IllegalArgumentException if {@code lockAtMostFor} is 0 or over 65,535 seconds
     */
    @Override
    public Optional<SimpleLock> lock(LockConfiguration task) {
        return locks.tryAcquire(LockNames.toKey(keyPrefix + task.getName()), task.getLockAtMostFor())
                .map(held -> new TaskLock(task, held));
    }

    private final class TaskLock extends AbstractSimpleLock {
        private final HeldLock held;
        private final TaskLease lease;
        private final long grantNanos = System.nanoTime();

        TaskLock(LockConfiguration task, HeldLock held) {
            super(task);
            this.held = held;
            this.lease = TaskLease.begin(held);
        }

        @Override
        protected Optional<SimpleLock> doExtend(LockConfiguration longer) {
            throw new UnsupportedOperationException("The lock of the task " + lockConfiguration.getName()
                    + " was not extended. Ticketing cannot extend a lease, so LockExtender and KeepAliveLockProvider do not work"
                    + " with it. Set lockAtMostFor to cover the whole task, and use TaskLease.current().onLeaseEnding to stop in"
                    + " time.");
        }

        @Override
        protected void doUnlock() {
            lease.end();
            keepForTheRest(held, held.lease().minus(lockConfiguration.getLockAtLeastFor()));
        }

        /** Returns what is left of {@code lockAtLeastFor}, by a clock that nobody can set forward. */
        private Duration rest() {
            Duration rest = lockConfiguration.getLockAtLeastFor().minusNanos(System.nanoTime() - grantNanos);
            return rest.isNegative() ? Duration.ZERO : rest;
        }

        /** Ends the lock with {@code lockAtLeastFor}, which its lease outlasts by {@code excess}. */
        private void keepForTheRest(HeldLock lock, Duration excess) {
            Duration rest = rest();
            if (rest.isZero()) {
                release(lock);
                return;
            }
            // The task has ended, so neither a long hold nor the end of the lease is worth a warning.
            lock.letExpire();
            if (excess.compareTo(LEASE_UNIT.plus(RELEASE_MARGIN)) > 0) {
                shorten(lock, rest, excess);
            } else if (excess.compareTo(RELEASE_MARGIN) >= 0) {
                afterTheRest(() -> releaseIfHeld(lock));
            }
        }

        private void shorten(HeldLock lock, Duration rest, Duration excess) {
            Instant leaseEnd = Instant.now().plus(rest).plus(excess).truncatedTo(ChronoUnit.SECONDS);
            try {
                HeldLock shorter = lock.reacquire(rest.plus(RELEASE_MARGIN));
                afterTheRest(() -> releaseIfHeld(shorter));
            } catch (LockException failed) {
                recover(lock, failed, leaseEnd);
            }
        }

        private void recover(HeldLock lock, LockException failed, Instant leaseEnd) {
            if (failed.reason() == LockException.Reason.LOST) {
                reportLoss(lock, failed);
                return;
            }
            if (!lock.isHeld()) {
                queueAgain(lock.key());
            }
            if (failed.reason() == LockException.Reason.TIMED_OUT) {
                warn("Another client waited for " + lock.key() + ", and got it within lockAtLeastFor.");
            } else {
                // The old lock may still be held on the server, and would block the task for all of lockAtMostFor.
                afterTheRest(() -> {
                    var unused = lock.closeAsync();
                });
                warn("The lease of " + lock + " was not shortened to lockAtLeastFor. If this program exits within that"
                        + " time, the key may stay locked until about " + leaseEnd + ". " + failed.getMessage());
            }
        }

        /** The release is sent even after {@link Locks#close()}, over a connection that lasts only for it. */
        private void afterTheRest(Runnable release) {
            CompletableFuture.delayedExecutor(rest().toNanos(), TimeUnit.NANOSECONDS, Runnable::run)
                    .execute(release);
        }

        /** After a pause of this program, a late release would look like a task that worked past its lease. */
        private void releaseIfHeld(HeldLock lock) {
            if (lock.isHeld()) {
                var unused = lock.closeAsync();
            }
        }

        /** Takes the key back as soon as it is free, so that no other instance runs the task too early. */
        private void queueAgain(String key) {
            Duration rest = rest();
            if (!rest.isZero()) {
                var unused = locks.acquireAsync(key, rest, rest)
                        .thenAccept(next -> keepForTheRest(next, next.lease().minus(rest())));
            }
        }

        private void warn(String what) {
            LOG.warn("Task {}: {}", lockConfiguration.getName(), what);
        }

        /**
         * Releases the lock, and throws nothing if it was lost. ShedLock unlocks in a finally block, where an exception
         * would hide the task's own result.
         */
        private void release(HeldLock lock) {
            try {
                lock.close();
            } catch (LockException lost) {
                reportLoss(lock, lost);
            }
        }

        private void reportLoss(HeldLock lock, LockException lost) {
            // The task has not run under a lock that only keeps its key.
            if (lock.equals(held)) {
                lease.markLost();
            }
            warn(String.valueOf(lost.getMessage()));
        }
    }
}
