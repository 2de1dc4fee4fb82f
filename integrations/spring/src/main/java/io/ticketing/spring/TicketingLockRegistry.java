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
 * A Spring Integration lock registry that keeps its locks in Ticketing. The locks behave and fail like a
 * {@link TicketingLock}. A time to live is a lease, and cannot be renewed. The registry caches no locks, so there is
 * nothing to expire. This class is thread-safe.
 *
 * <p>{@code lock()}, and {@code executeLocked} without a duration, keep waiting during an outage of the service, which
 * is logged. {@code tryLock}, and {@code executeLocked} with a duration, throw {@link io.ticketing.lock.LockException}
 * if the service is unavailable when their time is over. A job that is still running when the application closes its
 * {@link Locks} keeps its lock and can unlock it; see {@link Locks#close(Duration)}.
 */
public final class TicketingLockRegistry implements LockRegistry<DistributedLock> {
    private final Locks locks;
    private final String keyPrefix;
    private final Duration lease;

    /**
     * Creates a registry.
     *
     * @param locks the connection to the service, which the caller must close
     * @param keyPrefix the text that is put before each lock's name to form its key, such as {@code "billing:"}
     * @param lease the lease for locks that are taken without a time to live; {@link Locks} describes the valid range
     */
    public TicketingLockRegistry(Locks locks, String keyPrefix, Duration lease) {
        this.locks = locks;
        this.keyPrefix = keyPrefix;
        this.lease = lease;
    }

    /** Returns the lock whose name is the object's {@code toString()}, which must be the same in all programs. */
    @Override
    public DistributedLock obtain(Object lockKey) {
        return new RegistryLock(lockKey);
    }

    /**
     * Returns this thread's grant of the lock, which provides the fencing token, the lease and the callbacks.
     *
     * @throws IllegalMonitorStateException if this thread does not hold the lock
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
