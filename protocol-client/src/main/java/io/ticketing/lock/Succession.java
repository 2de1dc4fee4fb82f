package io.ticketing.lock;

import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows the newest of the locks that have replaced each other through {@link HeldLock#reacquire}. They all share one
 * instance, so that a program which keeps the first of them does not keep them all. This class is thread-safe.
 */
final class Succession {
    private static final Logger LOG = LoggerFactory.getLogger(HeldLock.class);

    private volatile HeldLock newest;

    Succession(HeldLock first) {
        this.newest = first;
    }

    void continueWith(HeldLock next) {
        newest = next;
    }

    /** Returns the newest lock if somebody still has to close it. */
    Optional<HeldLock> unclosed() {
        return Optional.of(newest).filter(lock -> !lock.isGivenUp() && !lock.warnings.mayExpire());
    }

    /**
     * Reports that a lock was closed although its successor was not. The program has probably dropped the successor. It
     * may also be working under it, so the library must not release it.
     *
     * @throws LockException with {@code LOST} if the successor's lease has ended
     */
    static void reportUnclosed(HeldLock closed, HeldLock successor) {
        String mistake = "The lock " + closed + " was closed, but reacquire had replaced it with " + successor + ", ";
        String advice = " Close the lock that reacquire returns instead, or call letExpire() on it.";
        if (successor.monotonicNanosLeft() > 0) {
            LOG.warn("{}which stays held until about {}.{}", mistake, successor.latestEnd(), advice);
            return;
        }
        throw new LockException(
                LockException.Reason.LOST,
                mistake + "whose lease of " + successor.lease().toSeconds()
                        + " s has ended without a release. Check the work done under it." + advice);
    }
}
