package io.ticketing.shedlock;

import io.ticketing.lock.HeldLock;
import io.ticketing.lock.LockException;
import io.ticketing.lock.LockNames;
import io.ticketing.lock.Locks;
import java.time.Duration;
import java.util.Optional;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A ShedLock provider that keeps its locks in Ticketing. {@code lockAtMostFor} is the lease. {@code lockAtLeastFor}
 * delays the release; if the program exits during that delay, the key stays held until the lease ends. A task gets its
 * fencing token from {@link TaskLease#current()}. This class is thread-safe.
 *
 * <p>The service cannot extend a lease. {@code LockExtender} therefore throws {@link UnsupportedOperationException},
 * and this class does not implement {@code ExtensibleLockProvider}, which {@code KeepAliveLockProvider} needs.
 */
public final class TicketingLockProvider implements LockProvider {
    private static final Logger LOG = LoggerFactory.getLogger(TicketingLockProvider.class);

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

    private static final class TaskLock extends AbstractSimpleLock {
        private final HeldLock held;
        private final TaskLease lease;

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
            Duration spare = held.lease().minus(lockConfiguration.getLockAtLeastFor());
            if (held.remainingLease().compareTo(spare) <= 0) {
                release();
            } else if (!spare.isZero()) {
                held.onLeaseEnding(spare, this::release);
            }
        }

        /**
         * Releases the lock, and only logs a lost lock. ShedLock unlocks in a finally block, where an exception would
         * hide the task's own result.
         */
        private void release() {
            try {
                held.close();
            } catch (LockException lost) {
                LOG.warn("Task {}: {}", lockConfiguration.getName(), lost.getMessage());
            }
        }
    }
}
