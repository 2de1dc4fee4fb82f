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
 * Keeps ShedLock's locks in Ticketing. {@code lockAtMostFor} is the lease. {@code lockAtLeastFor} delays the release; if the program ends
 * meanwhile, the key stays taken until the lease ends. A task finds its fencing token in {@link TaskLease#current()}. Safe for any
 * thread.
 *
 * <p>The service cannot extend a lease. {@code LockExtender} therefore throws {@link UnsupportedOperationException}, and this is no
 * {@code ExtensibleLockProvider}, which {@code KeepAliveLockProvider} needs.
 */
public final class TicketingLockProvider implements LockProvider {
    private static final Logger LOG = LoggerFactory.getLogger(TicketingLockProvider.class);

    private final Locks locks;
    private final String keyPrefix;

    /**
     * On these locks, which the caller closes.
     *
     * @param keyPrefix stands before each task's name, such as {@code "billing:jobs:"}
     */
    public TicketingLockProvider(Locks locks, String keyPrefix) {
        this.locks = locks;
        this.keyPrefix = keyPrefix;
    }

    /**
     * Empty if somebody holds the task's lock.
     *
     * @throws LockException if the service fails, so that an outage does not pass for a task that ran elsewhere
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

        /** ShedLock unlocks in a finally block, where an exception would hide the task's own result. */
        private void release() {
            try {
                held.close();
            } catch (LockException lost) {
                LOG.warn("Task {}: {}", lockConfiguration.getName(), lost.getMessage());
            }
        }
    }
}
