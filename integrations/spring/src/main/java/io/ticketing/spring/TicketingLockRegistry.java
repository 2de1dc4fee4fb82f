package io.ticketing.spring;

import io.ticketing.lock.HeldLock;
import io.ticketing.lock.LockNames;
import io.ticketing.lock.Locks;
import io.ticketing.lock.TicketingLock;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.integration.support.locks.LockRegistry;

/**
 * Spring Integration's locks in Ticketing. They behave and fail as a {@link TicketingLock} does; a time to live is a lease, and cannot
 * be renewed. Nothing is kept of a lock that is not held, so there is nothing to expire. Safe for any thread.
 *
 * <p>{@code lock()} and {@code executeLocked} without a duration wait through an outage of the service, which is logged. {@code tryLock},
 * and {@code executeLocked} with a duration, throw {@link io.ticketing.lock.LockException} if the service is unavailable when their time is over. A job that is still
 * running when the application closes its {@link Locks} keeps its lock and can unlock it; see {@link Locks#close(Duration)}.
 */
public final class TicketingLockRegistry implements LockRegistry<DistributedLock> {
    private final Locks locks;
    private final String keyPrefix;
    private final Duration lease;

    /**
     * On these locks, which the caller closes.
     *
     * @param keyPrefix stands before each lock's name, such as {@code "billing:"}
     * @param lease of a lock that is taken without a time to live; {@link Locks} has its range
     */
    public TicketingLockRegistry(Locks locks, String keyPrefix, Duration lease) {
        this.locks = locks;
        this.keyPrefix = keyPrefix;
        this.lease = lease;
    }

    /** The lock named by the object's {@code toString()}, which must be the same in all programs. */
    @Override
    public DistributedLock obtain(Object lockKey) {
        return new RegistryLock(lockKey);
    }

    /**
     * This thread's grant of that lock, for its fencing token, lease and callbacks.
     *
     * @throws IllegalMonitorStateException if this thread has not locked it
     */
    public HeldLock held(Object lockKey) {
        return lockOf(lockKey, lease).held();
    }

    private TicketingLock lockOf(Object lockKey, Duration ttl) {
        return locks.asLock(LockNames.toKey(keyPrefix + lockKey), ttl);
    }

    private final class RegistryLock implements DistributedLock {
        private final String name;
        private final Lock usual;

        RegistryLock(Object lockKey) {
            this.name = lockKey.toString();
            this.usual = lockOf(name, lease);
        }

        @Override
        public void lock() {
            usual.lock();
        }

        @Override
        public void lock(Duration ttl) {
            lockOf(name, ttl).lock();
        }

        @Override
        public void lockInterruptibly() throws InterruptedException {
            usual.lockInterruptibly();
        }

        @Override
        public boolean tryLock() {
            return usual.tryLock();
        }

        @Override
        public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
            return usual.tryLock(time, unit);
        }

        @Override
        public boolean tryLock(Duration wait, Duration ttl) throws InterruptedException {
            return lockOf(name, ttl).tryLock(TimeUnit.NANOSECONDS.convert(wait), TimeUnit.NANOSECONDS);
        }

        @Override
        public void unlock() {
            usual.unlock();
        }

        @Override
        public Condition newCondition() {
            return usual.newCondition();
        }
    }
}
