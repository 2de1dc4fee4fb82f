package io.ticketing.app.operations.analysis.account;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.locks.EndedSpan;
import io.ticketing.app.operations.analysis.locks.Hold;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.MatrixRow;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The clients that keep asking for one key in vain, and what happened to the key meanwhile. Times are from the local
 * monotonic clock. This class is not thread-safe.
 */
public final class Contenders {
    /** A client that has not asked again for this long has given up, and starts afresh. */
    private static final long GIVEN_UP_NANOS = TimeUnit.SECONDS.toNanos(15);

    private static final long AT_ONCE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final long JITTER_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int MAX_CLIENTS = 200;
    private static final int MAX_WINNERS = 32;

    private final Coverage coverage;
    private final Map<Object, Attempts> failed = new BoundedMap<>(MAX_CLIENTS, false);
    private final Set<Client> winners = new HashSet<>();
    private Turnover turnover = new Turnover(0, 0, 0);
    private long freeSinceNanos = Long.MAX_VALUE;
    private long lastFailedNanos = Long.MIN_VALUE;

    /**
     * Running totals of the key. A holder that hands the key to itself adds nothing to them.
     *
     * @param handovers the grants that went to a waiter
     * @param freeNanos the time for which the key had no holder
     */
    public record Turnover(long grants, long handovers, long freeNanos) {}

    /**
     * The acquires of one client that have failed since it last got the key.
     *
     * @param queued how many of them waited in the queue
     * @param refusedTries how many of them would not wait, and were refused at once
     */
    public record Attempts(
            Client client,
            long count,
            long queued,
            long refusedTries,
            long firstNanos,
            long lastNanos,
            Turnover atFirst) {}

    Contenders(Coverage coverage) {
        this.coverage = coverage;
    }

    /** Returns whether the client had asked again at once after its last failure. */
    boolean failed(Client client, ReportedEvent answer, boolean isRefusedTry) {
        // A script that runs a new command for each attempt looks like a new client each time, so a client with only
        // one acquire is known by its host.
        Object who = client.acquires() > 1 ? client : client.host();
        long triedNanos = answer.atNanos() - TimeUnit.MILLISECONDS.toNanos(answer.waitedMillis());
        lastFailedNanos = answer.atNanos();
        Attempts before = failed.get(who);
        // A client with several threads often has an unrelated request, so it must have been quicker.
        long pauseNanos = client.isConcurrent() ? JITTER_NANOS : AT_ONCE_NANOS;
        // A request that was sent before the last one had failed is another request.
        boolean isRepeated = before != null
                && triedNanos >= before.lastNanos() - JITTER_NANOS
                && triedNanos <= before.lastNanos() + pauseNanos;
        if (before == null || coverage.observedNanos(before.lastNanos(), triedNanos) > GIVEN_UP_NANOS) {
            before = new Attempts(client, 0, 0, 0, triedNanos, triedNanos, turnover);
        }
        long queued = before.queued() + (answer.row() == MatrixRow.A4 ? 1 : 0);
        failed.put(
                who,
                new Attempts(
                        client,
                        before.count() + 1,
                        queued,
                        before.refusedTries() + (isRefusedTry ? 1 : 0),
                        before.firstNanos(),
                        answer.atNanos(),
                        before.atFirst()));
        return isRepeated;
    }

    void granted(Hold hold, boolean isRenewal) {
        long atNanos = hold.grant().atNanos();
        if (!isRenewal) {
            turnover = new Turnover(
                    turnover.grants() + 1,
                    turnover.handovers() + (hold.grant().row() == MatrixRow.A4 ? 1 : 0),
                    turnover.freeNanos() + atNanos - Math.min(freeSinceNanos, atNanos));
        }
        freeSinceNanos = Long.MAX_VALUE;
        failed.remove(hold.client());
        failed.remove(hold.client().host());
        if (winners.size() < MAX_WINNERS) {
            winners.add(hold.client());
        }
    }

    /** Ends a hold. If it was an accident such as a hang, it is the reason for the attempts that failed so far. */
    void holdEnded(EndedSpan hold, boolean wasAccident) {
        LockSpan span = hold.span();
        if (wasAccident) {
            failed.clear();
        }
        if (hold.end() != null) {
            // A single server removes an expired grant with a delay, but the key was free from the end of the lease.
            freeSinceNanos = hold.leaseNanos() > 0
                    ? Math.min(span.toNanos(), span.fromNanos() + hold.leaseNanos())
                    : span.toNanos();
        }
    }

    /** Returns whether a client keeps trying the key without waiting, and no other client has got it meanwhile. */
    boolean isPolledSteadily() {
        return failed.values().stream()
                .anyMatch(attempts -> attempts.queued() == 0
                        && Demand.isSteady(attempts.count(), attempts.lastNanos() - attempts.firstNanos())
                        && since(attempts).grants() == 0);
    }

    /** Returns when an acquire last failed, or {@link Long#MIN_VALUE}. */
    public long lastFailedNanos() {
        return lastFailedNanos;
    }

    /** Returns a view of the attempts of each client whose latest one failed. */
    public Collection<Attempts> attempts() {
        return Collections.unmodifiableCollection(failed.values());
    }

    /** Returns what has happened to the key since the first of these attempts. */
    public Turnover since(Attempts attempts) {
        Turnover earlier = attempts.atFirst();
        return new Turnover(
                turnover.grants() - earlier.grants(),
                turnover.handovers() - earlier.handovers(),
                turnover.freeNanos() - earlier.freeNanos());
    }

    /** Returns how many different clients have been granted the key, counted up to {@value #MAX_WINNERS}. */
    public int winners() {
        return winners.size();
    }
}
