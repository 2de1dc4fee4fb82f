package io.ticketing.lock;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs that one lock is held for longer than its limit, or beyond its lease. Without a limit it sets no timer, and
 * reports only a late release. This class is thread-safe.
 */
final class HoldWarnings {
    private static final Logger LOG = LoggerFactory.getLogger(HeldLock.class);

    private final HeldLock lock;
    private final LockConnection connection;

    /** The limit of the {@link Locks} instance, or zero for none. */
    private Duration commonLimit = Duration.ZERO;

    private Optional<Duration> ownLimit = Optional.empty();
    private boolean mayExpire;
    private boolean hasPassedLimit;
    private boolean hasPassedLease;
    private @Nullable Future<?> timer;

    HoldWarnings(HeldLock lock, LockConnection connection) {
        this.lock = lock;
        this.connection = connection;
    }

    static Duration checkedLimit(Duration limit) {
        if (limit.isNegative()) {
            throw new IllegalArgumentException(
                    "The limit of a hold must be positive, or zero for no warnings, but is " + limit + ".");
        }
        return limit;
    }

    synchronized void setCommonLimit(Duration limit) {
        commonLimit = limit;
        plan();
    }

    synchronized void setOwnLimit(Duration limit) {
        ownLimit = Optional.of(limit);
        plan();
    }

    synchronized void letExpire() {
        mayExpire = true;
        plan();
    }

    /** Gives the holder's choices to the lock that replaces this one, before that lock is in use. */
    synchronized void passOnTo(HoldWarnings next) {
        synchronized (next) {
            next.ownLimit = ownLimit;
            next.mayExpire = mayExpire;
        }
    }

    synchronized boolean mayExpire() {
        return mayExpire;
    }

    synchronized boolean isOn() {
        return !mayExpire && !limit().isZero();
    }

    private Duration limit() {
        return ownLimit.orElse(commonLimit);
    }

    /** Sets the timer for the next warning, or cancels it if no warning can follow. */
    synchronized void plan() {
        if (timer != null) {
            timer.cancel(false);
            timer = null;
        }
        if (isOn() && !hasPassedLease && !lock.isGivenUp()) {
            long dueNanos = Math.min(hasPassedLimit ? Long.MAX_VALUE : nanosToLimit(), lock.monotonicNanosLeft());
            timer = connection.scheduler.after(Math.max(0, dueNanos), this::look);
        }
    }

    /** Uses the monotonic clock, so that setting the time of day causes no warning. */
    private long nanosToLimit() {
        return TimeUnit.NANOSECONDS.convert(limit()) - lock.monotonicAgeNanos();
    }

    private synchronized void look() {
        if (!isOn() || hasPassedLease || lock.isGivenUp()) {
            return;
        }
        if (lock.monotonicNanosLeft() == 0) {
            hasPassedLease = true;
            warn("The lease of " + lock + " has ended after " + lock.lease().toSeconds()
                    + " s without a release, so another client may hold the key now.");
        } else if (!hasPassedLimit && nanosToLimit() <= 0) {
            hasPassedLimit = true;
            warn("The lock " + lock + " has been held for more than " + limit().toMillis() + " ms, and "
                    + lock.remainingLease().toMillis() + " ms of its lease are left.");
        }
        plan();
    }

    /**
     * Takes the stack on the log's thread, because that can stop the whole JVM for a moment, and many holds pass their
     * limit together when a database stalls. The timer thread must stay free for the lease callbacks.
     */
    private void warn(String what) {
        connection.holdLog.write(() -> {
            Acquirer acquirer = lock.acquirer;
            Optional<CodeLocation> present = acquirer.locate();
            // After the release, the thread's stack shows other work.
            Optional<CodeLocation> location = lock.isGivenUp() ? acquirer.call() : present;
            LOG.warn(what + " It was acquired " + acquirer.describe() + ".", location.orElse(null));
        });
    }

    /**
     * Logs on the calling thread, because the program may exit next. Unlike the end of a lease, a late release shows
     * that the holder did not mean the lock to expire, so this warning needs no limit.
     */
    void releasedLate(Duration age) {
        if (mayExpire()) {
            return;
        }
        LOG.warn(
                "The lock {} was released after {} ms, when its lease of {} s had ended. It was acquired {}. Another"
                        + " client may have held the key meanwhile, so check the work done under it.",
                lock,
                age.toMillis(),
                lock.lease().toSeconds(),
                lock.acquirer.describe());
    }
}
