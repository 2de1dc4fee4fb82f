package io.ticketing.lock;

import io.ticketing.client.ReleaseOutcome;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the releases of one {@link Locks} instance. The client tries a release only for as long as a caller can be
 * asked to wait, but an outage or a change of tokens can take minutes. So this class repeats an unconfirmed release in
 * the background, until it is needless or the instance is closed. This class is thread-safe.
 */
final class Releases {
    private static final Logger LOG = LoggerFactory.getLogger(HeldLock.class);

    /** Keeps an attempt that fails at once from becoming a busy loop. */
    private static final long PAUSE_NANOS = LockRequest.SECOND_NANOS;

    private final SharedClient client;
    private final boolean mayRetry;
    private final Scheduler scheduler;
    private final BackgroundLog log;
    /** The latest outcome of each release that is being repeated. */
    private final Map<HeldLock, ReleaseOutcome> unconfirmed = new LinkedHashMap<>();

    private final Set<HeldLock> pausing = new HashSet<>();
    private boolean isClosing;

    Releases(SharedClient client, boolean mayRetry, Scheduler scheduler, BackgroundLog log) {
        this.client = client;
        this.mayRetry = mayRetry;
        this.scheduler = scheduler;
        this.log = log;
    }

    /** Sends the release, and returns the outcome of this attempt. */
    CompletableFuture<ReleaseOutcome> send(HeldLock lock) {
        return client.release(open -> open.release(lock.releaseRequest()).thenApply(outcome -> {
            answered(lock, outcome);
            return outcome;
        }));
    }

    private synchronized void answered(HeldLock lock, ReleaseOutcome outcome) {
        boolean wasRepeated = unconfirmed.remove(lock) != null;
        if (outcome.showsGrantHasEnded()) {
            if (wasRepeated) {
                log.write(() -> LOG.info("The release of {} is confirmed now.", lock));
            }
        } else if (mayRetry && mayStillExist(lock, outcome)) {
            unconfirmed.put(lock, outcome);
            if (!isClosing) {
                pausing.add(lock);
                var unused = scheduler.after(PAUSE_NANOS, () -> repeat(lock));
            }
        }
    }

    /** A grant can outlast its lease in an outage, because a lease stands still while all servers are stopped. */
    private static boolean mayStillExist(HeldLock lock, ReleaseOutcome outcome) {
        return !lock.isPastLatestEnd()
                || (outcome instanceof ReleaseOutcome.Refused refused
                        && Acquisition.OUTAGES.contains(refused.refusal().reason()));
    }

    private void repeat(HeldLock lock) {
        if (endPause(lock)) {
            var unused = send(lock);
        }
    }

    private synchronized boolean endPause(HeldLock lock) {
        return pausing.remove(lock);
    }

    /** Repeats each unconfirmed release that is not in flight, and ends the repetitions. */
    void makeLastAttempts() {
        List<HeldLock> due;
        synchronized (this) {
            isClosing = true;
            due = List.copyOf(pausing);
        }
        due.forEach(this::repeat);
    }

    /** Logs the releases that closing has given up. It does so on the calling thread, because the program may exit next. */
    void logUnconfirmed() {
        Map<HeldLock, ReleaseOutcome> givenUp;
        synchronized (this) {
            givenUp = new LinkedHashMap<>(unconfirmed);
            unconfirmed.clear();
        }
        givenUp.forEach(this::warnOfUnconfirmed);
    }

    void warnOfUnconfirmed(HeldLock lock, ReleaseOutcome outcome) {
        LOG.warn(
                "The release of {} is not confirmed, and {}. The key may stay locked until its lease ends, at about {}."
                        + " Outcome: {}",
                lock,
                isRepeated(lock) ? "is repeated in the background" : "is given up",
                lock.latestEnd(),
                outcome);
    }

    private synchronized boolean isRepeated(HeldLock lock) {
        return !isClosing && unconfirmed.containsKey(lock);
    }
}
