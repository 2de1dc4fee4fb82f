package io.ticketing.lock;

import io.ticketing.lock.ThreadHolds.Hold;
import io.ticketing.lock.ThreadHolds.Holder;
import io.ticketing.protocol.Key;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

/**
 * A {@link Lock} for one key. It belongs to the thread that locked it, and is reentrant for that thread across all
 * locks for this key from the same {@link Locks} instance. Re-entering is counted locally and does not extend the
 * lease.
 *
 * <p>If a thread locks again after its lease has ended, that call throws {@link LockException} with {@code LOST},
 * because a new token would let the thread write data that it read under the old one. The next call requests a new
 * grant, so that a pooled thread that once missed an unlock can recover. The library cannot distinguish such a thread
 * from a nested section that retries. So <b>never retry after {@code LOST} inside an outer section</b>: leave that
 * section, and read your data again under the new grant. The last {@link #unlock} of the expired grant throws
 * {@code LOST} too.
 *
 * <p>If the lease ended only because the wall clock jumped, the server may still hold the grant. Every attempt to lock
 * again then throws {@code LOST}, until the thread unlocks or the lease has also ended by the monotonic clock.
 *
 * <p>{@link #lock} and {@link #lockInterruptibly} have no time limit: during an outage, which is logged, they wait
 * until the service is back. {@code tryLock} throws {@link LockException} if the service is unavailable when its time
 * is over. All of these methods throw it when the server is full, and when waiting cannot help, for example because the
 * client token is wrong or the {@link Locks} instance is closed.
 */
public final class TicketingLock implements Lock {
    private static final Duration FOREVER = Duration.ofNanos(Long.MAX_VALUE);

    private final Locks locks;
    private final ThreadHolds holds;
    private final Key key;
    private final Duration lease;

    TicketingLock(Locks locks, ThreadHolds holds, Key key, Duration lease) {
        this.locks = locks;
        this.holds = holds;
        this.key = key;
        this.lease = lease;
    }

    @Override
    public void lock() {
        if (!reenter()) {
            enter(locks.acquireUninterruptibly(key.text(), FOREVER, lease));
        }
    }

    @Override
    public void lockInterruptibly() throws InterruptedException {
        var unused = tryLock(FOREVER.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public boolean tryLock() {
        return reenter() || enter(locks.tryAcquire(key.text(), lease));
    }

    @Override
    public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return reenter() || enter(locks.tryAcquire(key.text(), Duration.ofNanos(unit.toNanos(time)), lease));
    }

    /**
     * Releases the key once the thread has unlocked as many times as it locked.
     *
     * @throws IllegalMonitorStateException if this thread has not locked the key
     * @throws LockException with {@code LOST} from the last call, if the lock had already ended; the thread can lock
     *     the key again afterwards
     */
    @Override
    public void unlock() {
        Hold hold = ownHold();
        if (hold.count() > 1) {
            holds.set(holder(), hold.plus(-1));
        } else {
            holds.set(holder(), hold.outer());
            hold.lock().close();
        }
    }

    /**
     * Returns this thread's grant, which provides the fencing token, the lease and the callbacks. {@link #unlock}
     * closes it.
     *
     * @throws IllegalMonitorStateException if this thread has not locked the key
     */
    public HeldLock held() {
        return ownHold().lock();
    }

    /** Always throws {@link UnsupportedOperationException}. */
    @Override
    public Condition newCondition() {
        throw new UnsupportedOperationException(
                "The lock " + key + " does not support conditions. Unlock, wait, and lock again.");
    }

    private boolean enter(Optional<HeldLock> grant) {
        Hold ended = holds.get(holder());
        Hold outer = ended == null ? null : ended.asOuter();
        grant.ifPresent(lock -> holds.set(holder(), new Hold(lock, 1, outer, false)));
        return grant.isPresent();
    }

    /**
     * Counts one more lock call if this thread already holds the key. Returns false if the thread must request a grant
     * from the server.
     */
    private boolean reenter() {
        Hold hold = holds.get(holder());
        if (hold == null) {
            return false;
        }
        if (hold.lock().isHeld()) {
            holds.set(holder(), hold.plus(1));
            return true;
        }
        if (hold.isLossReported() && !hold.lock().mayBeHeld()) {
            return false;
        }
        holds.set(holder(), hold.withLossReported());
        throw new LockException(
                LockException.Reason.LOST,
                "The lock " + hold.lock()
                        + " was lost: its lease ended before this thread unlocked it. Leave the section"
                        + " that locked it and check the work done there, or look for a missing unlock().");
    }

    private Hold ownHold() {
        Hold hold = holds.get(holder());
        if (hold == null) {
            throw new IllegalMonitorStateException(
                    "This thread has not locked " + key + ". To pass a lock between threads, use Locks.acquire.");
        }
        return hold;
    }

    private Holder holder() {
        return new Holder(Thread.currentThread(), key);
    }
}
