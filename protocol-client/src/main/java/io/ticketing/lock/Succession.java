package io.ticketing.lock;

import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows the newest of the locks that have replaced each other through {@link HeldLock#reacquire}. They all share one
 * instance, so that a program which keeps the first of them does not keep them all. This class is thread-safe.
 */
final class Succession {
    private static final Logger LOG = LoggerFactory.getLogger(HeldLock.class);
    private static final String ADVICE = " Close the lock that reacquire returns instead, or call letExpire() on it.";

    /** A leader that closes each old lock does no harm, and must not fill the log. */
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    private volatile HeldLock newest;

    Succession(HeldLock first) {
        this.newest = first;
    }

    void continueWith(HeldLock next) {
        newest = next;
    }

    /**
     * Reports it if the newest lock is still open when an older one is closed. The program has probably dropped the
     * newest. It may also be working under it, so the library must not release it.
     *
     * @throws LockException with {@code LOST} if the newest lock's lease has ended. A lock that has shortened the lease
     *     counts as a release and may end that way, so it is only logged
     */
    void reportIfOpen(HeldLock closed) {
        HeldLock open = newest;
        if (open.isGivenUp() || open.warnings.mayExpire()) {
            return;
        }
        String mistake = "The lock " + closed + " was closed, but reacquire had replaced it with " + open + ", ";
        if (open.monotonicNanosLeft() > 0) {
            if (!hasWarned.getAndSet(true)) {
                LOG.warn("{}which stays held until about {}.{}", mistake, open.latestEnd(), ADVICE);
            }
            return;
        }
        String loss = mistake + "whose lease of " + open.lease().toSeconds()
                + " s has ended without a release. Check the work done under it." + ADVICE;
        if (open.delaysClosing) {
            throw new LockException(LockException.Reason.LOST, loss);
        }
        LOG.warn("{}", loss);
    }
}
