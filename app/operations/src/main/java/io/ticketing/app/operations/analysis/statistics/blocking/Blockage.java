package io.ticketing.app.operations.analysis.statistics.blocking;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.locks.EndedSpan;
import io.ticketing.app.operations.analysis.locks.Hold;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.analysis.series.RateCounter;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the clients that request one key and do not get it at once. The totals are kept for the current
 * <em>episode</em>: a period in which clients wait for the key or are refused without a pause of more than five
 * seconds. An episode continues across changes of holder, waiters and leader. The waiting that the current holder has
 * caused is tracked separately.
 *
 * <p>Times are from the local monotonic clock. This class is not thread-safe.
 */
public final class Blockage {
    /**
     * The longest pause in the demand for a key that still counts as one period of contention. A client that retries
     * does so sooner than this.
     */
    public static final long PAUSE_NANOS = 5_000_000_000L;

    private static final long SECOND = 1_000_000_000L;
    private static final long GIVEN_UP_NANOS = 15 * SECOND;
    private static final int MAX_CLIENTS = 200;
    private static final int MAX_WINNERS = 32;

    private final Key key;
    private final Coverage coverage;
    private long episodeSinceNanos = Long.MAX_VALUE;
    private long lastWantedNanos = Long.MIN_VALUE;
    private long episodeWaitedNanos;
    private long episodeHolds;
    private long episodeHoldNanos;
    private GrantWaits grantWaits = new GrantWaits(Long.MIN_VALUE);
    private Turnover turnover = new Turnover(0, 0, 0);
    private long freeSinceNanos = Long.MAX_VALUE;
    private final Set<Client> winners = new HashSet<>();
    private final Map<Object, FailedAttempts> failed = new BoundedMap<>(MAX_CLIENTS, false);
    private @Nullable RateCounter refusals;

    /**
     * Running totals for the key.
     *
     * @param handovers the grants that went to a waiter
     * @param freeNanos the total time for which the key had no holder
     */
    public record Turnover(long grants, long handovers, long freeNanos) {
        /** Returns the difference between these totals and earlier ones. */
        public Turnover minus(Turnover earlier) {
            return new Turnover(grants - earlier.grants, handovers - earlier.handovers, freeNanos - earlier.freeNanos);
        }
    }

    /**
     * Tracks the waits that ended without success during one grant. Without them, a key that has long been blocked
     * would look newly blocked when its clients time out and retry.
     */
    private static final class GrantWaits {
        final long grantedNanos;
        long firstNanos = Long.MAX_VALUE;
        long unbrokenSinceNanos = Long.MAX_VALUE;
        long lastNanos = Long.MIN_VALUE;
        long waitedNanos;

        GrantWaits(long grantedNanos) {
            this.grantedNanos = grantedNanos;
        }
    }

    Blockage(Key key, Coverage coverage) {
        this.key = key;
        this.coverage = coverage;
    }

    /**
     * Records that a request waited for the key during a time span, or was queued or refused at one instant.
     *
     * @param wasQueueEmpty whether no other request was waiting before this one
     */
    void wanted(long fromNanos, long toNanos, boolean wasQueueEmpty) {
        if (wasQueueEmpty && isPause(lastWantedNanos, fromNanos)) {
            episodeSinceNanos = fromNanos;
            episodeWaitedNanos = 0;
            episodeHolds = 0;
            episodeHoldNanos = 0;
        }
        episodeSinceNanos = Math.min(episodeSinceNanos, fromNanos);
        lastWantedNanos = Math.max(lastWantedNanos, toNanos);
    }

    private boolean isPause(long fromNanos, long toNanos) {
        return fromNanos == Long.MIN_VALUE || coverage.observedNanos(fromNanos, toNanos) > PAUSE_NANOS;
    }

    /**
     * Records a wait that has ended.
     *
     * @param counts whether to add the waiting time. A request for several keys counts once for each grant that blocks
     *     it, so this is false for the further keys of the same grant
     */
    void waitEnded(LockSpan wait, boolean counts) {
        wanted(wait.fromNanos(), wait.toNanos(), false);
        episodeWaitedNanos += counts ? wait.toNanos() - wait.fromNanos() : 0;
        if (wait.outcome() != LockSpan.SpanOutcome.GRANTED) {
            long from = Math.max(wait.fromNanos(), grantWaits.grantedNanos);
            grantWaits.unbrokenSinceNanos = waitedForSinceNanos(from);
            grantWaits.firstNanos = Math.min(grantWaits.firstNanos, from);
            grantWaits.lastNanos = Math.max(grantWaits.lastNanos, wait.toNanos());
            grantWaits.waitedNanos += counts ? Math.max(0, wait.toNanos() - from) : 0;
        }
    }

    void failed(Client client, ReportedEvent answer) {
        long atNanos = answer.atNanos();
        if (refusals == null) {
            refusals = new RateCounter();
        }
        refusals.count(atNanos);
        // A script that runs a new command for each attempt looks like a new client each time, so identify a client
        // with only one acquire by its host.
        Object who = client.acquires() > 1 ? client : client.host();
        FailedAttempts before = failed.get(who);
        long triedNanos = atNanos - TimeUnit.MILLISECONDS.toNanos(answer.waitedMillis());
        if (before == null || coverage.observedNanos(before.lastNanos(), triedNanos) > GIVEN_UP_NANOS) {
            before = new FailedAttempts(client, 0, 0, triedNanos, atNanos, turnover);
        }
        failed.put(who, before.plusAttempt(answer.row() == MatrixRow.A4, atNanos));
    }

    /** Forgets the failed attempts so far, because their cause is known. */
    public void forgetFailedAttempts() {
        failed.clear();
    }

    void granted(Hold hold) {
        long atNanos = hold.grant().atNanos();
        grantWaits = new GrantWaits(atNanos);
        turnover = new Turnover(
                turnover.grants() + 1,
                turnover.handovers() + (hold.grant().row() == MatrixRow.A4 ? 1 : 0),
                turnover.freeNanos() + atNanos - Math.min(freeSinceNanos, atNanos));
        freeSinceNanos = Long.MAX_VALUE;
        failed.remove(hold.client());
        failed.remove(hold.client().host());
        if (winners.size() < MAX_WINNERS) {
            winners.add(hold.client());
        }
    }

    void holdEnded(EndedSpan hold) {
        LockSpan span = hold.span();
        if (hold.end() != null) {
            episodeHolds++;
            episodeHoldNanos += hold.lastedNanos();
            // A single server removes an expired grant with a delay, but the key was free from the end of the lease.
            freeSinceNanos = hold.leaseNanos() > 0
                    ? Math.min(span.toNanos(), span.fromNanos() + hold.leaseNanos())
                    : span.toNanos();
        }
    }

    public Key key() {
        return key;
    }

    /** Returns when the current episode began. */
    public long episodeSinceNanos() {
        return episodeSinceNanos;
    }

    /** Returns the total duration of the waits that have ended in the current unbroken period of contention. */
    public long episodeWaitedNanos() {
        return episodeWaitedNanos;
    }

    /** Returns how many holds have ended in the current unbroken period of contention. */
    public long episodeHolds() {
        return episodeHolds;
    }

    /**
     * Returns the mean duration of the holds that have ended in the current unbroken period of contention, or 0 if
     * there are none.
     */
    public long meanHoldNanos() {
        return episodeHoldNanos / Math.max(1, episodeHolds);
    }

    /** Returns when a request was last queued or refused, or a wait last ended. */
    public long lastWantedNanos() {
        return lastWantedNanos;
    }

    /**
     * Returns since when clients have waited for the current grant without a pause, given a wait that began at
     * {@code waitSinceNanos}.
     */
    public long waitedForSinceNanos(long waitSinceNanos) {
        return isPause(grantWaits.lastNanos, waitSinceNanos)
                ? waitSinceNanos
                : Math.min(grantWaits.unbrokenSinceNanos, waitSinceNanos);
    }

    /**
     * Returns when a wait during the current grant last ended without success, or {@link Long#MIN_VALUE} if none did.
     */
    long lastGivenUpNanos() {
        return grantWaits.lastNanos;
    }

    /**
     * Returns how long clients waited without success during the current grant, counting only the time after
     * {@code fromNanos}. The waiting is assumed to be spread evenly from the first such wait to the last.
     */
    public long givenUpNanos(long fromNanos) {
        if (grantWaits.lastNanos <= fromNanos) {
            return 0;
        }
        if (fromNanos <= grantWaits.firstNanos) {
            return grantWaits.waitedNanos;
        }
        double share = (grantWaits.lastNanos - fromNanos) / (double) (grantWaits.lastNanos - grantWaits.firstNanos);
        return Math.round(grantWaits.waitedNanos * share);
    }

    public Turnover turnover() {
        return turnover;
    }

    /** Returns how many different clients have been granted the key, counted up to {@value #MAX_WINNERS}. */
    public int winners() {
        return winners.size();
    }

    /**
     * Returns the failed attempts of each client whose latest attempt failed, for at most {@value #MAX_CLIENTS}
     * clients.
     */
    public Collection<FailedAttempts> failedAttempts() {
        return Collections.unmodifiableCollection(failed.values());
    }

    /** Returns the T (timeout) and B (busy) replies per second over the last five minutes. */
    public Series refusals(long nowNanos) {
        return (refusals == null ? new RateCounter() : refusals).series(coverage, nowNanos);
    }
}
