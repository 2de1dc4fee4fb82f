package io.ticketing.lock;

import io.ticketing.protocol.Key;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A key as a {@link Lock}. It belongs to the thread that locked it, and is reentrant for that thread among all locks of this key from the
 * same {@link Locks}. Entering again is counted here and does not lengthen the lease.
 *
 * <p>A thread whose lease has ended no longer holds the key, so its next call to lock asks for a new grant with a new token. The
 * {@link #unlock} that belongs to the ended grant still throws {@code LOST}, if it ever comes.
 *
 * <p>{@link #lock} and {@link #lockInterruptibly} have no time limit: they wait through an outage of the service, which is logged, until
 * the service is back. {@code tryLock} throws {@link LockException} if the service is unavailable when its time is over. All of them
 * throw it where waiting cannot help, such as for a wrong client token or closed {@link Locks}, and when the server is full.
 */
public final class TicketingLock implements Lock {
    private static final Logger LOG = LoggerFactory.getLogger(TicketingLock.class);
    private static final Duration FOREVER = Duration.ofNanos(Long.MAX_VALUE);

    record Holder(Thread thread, Key key) {}

    /**
     * @param count the calls of unlock that are still to come
     * @param outer an earlier hold of the thread whose lease ended before it was unlocked
     * @param isLogged whether the log has said that this hold ended so
     */
    record Hold(HeldLock lock, long count, @Nullable Hold outer, boolean isLogged) {
        Hold plus(long calls) {
            return new Hold(lock, count + calls, outer, isLogged);
        }

        /** All ended holds become one, so that a thread that never unlocks does not pile them up. */
        Hold asOuter() {
            return new Hold(lock, count + (outer == null ? 0 : outer.count()), null, true);
        }
    }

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
            holds.put(holder(), hold.plus(-1));
        } else {
            holds.compute(holder(), (holder, ended) -> hold.outer());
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
        grant.ifPresent(lock -> holds.put(holder(), new Hold(lock, 1, endedHold(), false)));
        return grant.isPresent();
    }

    private @Nullable Hold endedHold() {
        Hold ended = holds.get(holder());
        if (ended == null) {
            return null;
        }
        if (!ended.isLogged()) {
            LOG.warn(
                    "The lease of {} ended before this thread unlocked it, and the thread has now locked the key anew. Look for a"
                            + " missing unlock(), or ask for a longer lease.",
                    ended.lock());
        }
        return ended.asOuter();
    }

    private boolean reenter() {
        Hold hold = holds.get(holder());
        if (hold == null || !hold.lock().isHeld()) {
            return false;
        }
        holds.put(holder(), hold.plus(1));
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
