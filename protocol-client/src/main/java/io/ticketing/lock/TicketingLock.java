package io.ticketing.lock;

import io.ticketing.protocol.Key;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

/**
 * A key as a {@link Lock}. It belongs to the thread that locked it, and is reentrant for that thread among all locks of this key from the
 * same {@link Locks}. Entering again is counted here and does not lengthen the lease. Each way to lock throws {@link LockException} if
 * the service fails, or if the thread enters again after its lease has ended.
 */
public final class TicketingLock implements Lock {
    private static final Duration FOREVER = Duration.ofNanos(Long.MAX_VALUE);

    record Holder(Thread thread, Key key) {}

    record Hold(HeldLock lock, long count) {}

    private final Locks locks;
    /** An entry is touched by its own thread alone, and goes with the last unlock. */
    private final Map<Holder, Hold> holds;

    private final Key key;
    private final Duration lease;

    TicketingLock(Locks locks, Map<Holder, Hold> holds, Key key, Duration lease) {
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
     * Releases the key when it was called as often as the thread locked.
     *
     * @throws IllegalMonitorStateException if this thread has not locked it
     * @throws LockException with {@code LOST} from the last call, if the lock had ended before; it can be locked anew
     */
    @Override
    public void unlock() {
        Hold hold = ownHold();
        if (hold.count() > 1) {
            holds.put(holder(), new Hold(hold.lock(), hold.count() - 1));
        } else {
            holds.remove(holder());
            hold.lock().close();
        }
    }

    /**
     * This thread's grant, for its token, lease and callbacks; {@link #unlock} closes it.
     *
     * @throws IllegalMonitorStateException if this thread has not locked it
     */
    public HeldLock held() {
        return ownHold().lock();
    }

    /** Always throws {@link UnsupportedOperationException}. */
    @Override
    public Condition newCondition() {
        throw new UnsupportedOperationException(
                "The lock " + key + " has no conditions. Unlock, wait, and lock again.");
    }

    private boolean enter(Optional<HeldLock> grant) {
        grant.ifPresent(lock -> holds.put(holder(), new Hold(lock, 1)));
        return grant.isPresent();
    }

    private boolean reenter() {
        Hold hold = holds.get(holder());
        if (hold == null) {
            return false;
        }
        if (!hold.lock().isHeld()) {
            throw hold.lock().lostException();
        }
        holds.put(holder(), new Hold(hold.lock(), hold.count() + 1));
        return true;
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
