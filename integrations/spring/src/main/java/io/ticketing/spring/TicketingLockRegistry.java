package io.ticketing.spring;

import io.ticketing.lock.HeldLock;
import io.ticketing.lock.LockException;
import io.ticketing.lock.LockNames;
import io.ticketing.lock.Locks;
import io.ticketing.lock.TicketingLock;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;
import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.integration.util.CheckedCallable;
import org.springframework.integration.util.CheckedRunnable;

/**
 * A Spring Integration lock registry that keeps its locks in Ticketing. The locks behave and fail like a
 * {@link TicketingLock}. A time to live is a lease, and cannot be renewed. The registry caches no locks, so there is
 * nothing to expire. This class is thread-safe.
 *
 * <p>{@code lock()}, and {@code executeLocked} without a duration, keep waiting during an outage of the service, which
 * is logged. {@code tryLock}, and {@code executeLocked} with a duration, throw {@link LockException}
 * if the service is unavailable when their time is over. A job that is still running when the application closes its
 * {@link Locks} keeps its lock and can unlock it; see {@link Locks#close(Duration)}.
 *
 * <p><b>Take the lock outside a transaction.</b> In a {@code @Transactional} method, the lock is released before the
 * commit, so the next holder can read old data. The registry logs a warning the first time that it sees this.
 *
 * <p>{@code executeLocked} tells what became of the work:
 *
 * <ul>
 *   <li>If it returns, the work has returned, and no loss of the lock was noticed.
 *   <li>If it throws {@link LostAfterWorkException}, the work has returned, but the lock was lost.
 *   <li>If it throws anything else, the work has not started, or has thrown that. If the lock was lost too, the work's
 *       exception has the loss as a {@linkplain Throwable#getSuppressed() suppressed} exception. If the work throws the
 *       {@code LostAfterWorkException} of a nested call, that becomes the cause of a {@code LockException}.
 * </ul>
 */
public final class TicketingLockRegistry implements LockRegistry<DistributedLock> {
    private final Locks locks;
    private final String keyPrefix;
    private final Duration lease;
    private final EarlyReleaseWarning earlyRelease = new EarlyReleaseWarning();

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

    @Override
    public <E extends Throwable> void executeLocked(Object lockKey, CheckedRunnable<E> work)
            throws E, InterruptedException {
        executeLocked(lockKey, withoutResult(work));
    }

    @Override
    public <T extends @Nullable Object, E extends Throwable> T executeLocked(Object lockKey, CheckedCallable<T, E> work)
            throws E, InterruptedException {
        Lock lock = obtain(lockKey);
        lock.lockInterruptibly();
        return callAndUnlock(work, lock);
    }

    @Override
    public <E extends Throwable> void executeLocked(Object lockKey, Duration wait, CheckedRunnable<E> work)
            throws E, InterruptedException, TimeoutException {
        executeLocked(lockKey, wait, withoutResult(work));
    }

    @Override
    public <T extends @Nullable Object, E extends Throwable> T executeLocked(
            Object lockKey, Duration wait, CheckedCallable<T, E> work)
            throws E, InterruptedException, TimeoutException {
        DistributedLock lock = obtain(lockKey);
        if (!lock.tryLock(wait, lease)) {
            throw new TimeoutException("The lock " + keyPrefix + lockKey + " was not acquired within " + wait.toMillis()
                    + " ms, because another client held it. The work has not started, so you can try again.");
        }
        return callAndUnlock(work, lock);
    }

    @SuppressWarnings("NullAway") // It does not read the annotations of type arguments.
    private static <E extends Throwable> CheckedCallable<@Nullable Void, E> withoutResult(CheckedRunnable<E> work) {
        return () -> {
            work.run();
            return null;
        };
    }

    /** Spring's own methods unlock in a finally block, where a lost lock hides the work's result or exception. */
    private static <T extends @Nullable Object, E extends Throwable> T callAndUnlock(
            CheckedCallable<T, E> work, Lock lock) throws E {
        T result;
        try {
            result = call(work);
        } catch (Throwable failure) {
            try {
                lock.unlock();
            } catch (RuntimeException loss) {
                failure.addSuppressed(loss);
            }
            throw failure;
        }
        try {
            lock.unlock();
        } catch (LockException loss) {
            throw new LostAfterWorkException(loss, result);
        }
        return result;
    }

    private static <T extends @Nullable Object, E extends Throwable> T call(CheckedCallable<T, E> work) throws E {
        try {
            return work.call();
        } catch (LostAfterWorkException nested) {
            throw new CutShortException(nested);
        }
    }

    /** Keeps a caller from taking the end of a nested call's work for the end of its own. */
    private static final class CutShortException extends LockException {
        private static final long serialVersionUID = 1L;

        CutShortException(LostAfterWorkException nested) {
            super(
                    "The work was cut short, because a nested executeLocked lost its lock. Only that call's work"
                            + " has run to its end, as the cause says. Check what both have done.",
                    nested);
        }
    }

    private TicketingLock lockOf(Object lockKey, Duration ttl) {
        return locks.asLock(LockNames.toKey(keyPrefix + lockKey), ttl);
    }

    private final class RegistryLock implements DistributedLock {
        private final String name;
        private final TicketingLock usual;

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
            HeldLock grant = usual.held();
            usual.unlock();
            // A thread that has locked several times still has its grant.
            if (!grant.isHeld()) {
                earlyRelease.released(grant.key());
            }
        }

        @Override
        public Condition newCondition() {
            return usual.newCondition();
        }
    }
}
