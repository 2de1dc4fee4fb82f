package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.account.Account;
import io.ticketing.app.operations.analysis.nodes.ConnectionRefusals.Increment;
import io.ticketing.app.operations.analysis.nodes.ConnectionRefusals.Reason;
import io.ticketing.app.operations.state.CommitStall;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.observer.proto.Row;
import io.ticketing.observer.proto.RowCount;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds a server that began to refuse connections when its steady requests stopped. Addresses say nothing about that: redeployed
 * clients have new ones, and a forgotten process has an old one. Times are from the local monotonic clock. This class is not
 * thread-safe.
 */
final class LockOut {
    /** Requests are steady if they have come for this long, without a longer pause than {@link #PAUSE_NANOS}. */
    private static final long STEADY_NANOS = 20 * Check.SECOND;

    private static final long PAUSE_NANOS = 10 * Check.SECOND;

    /** Requests end a lock-out sooner, because an expired certificate would page again as a stall once it is renewed. */
    private static final long BACK_NANOS = 10 * Check.SECOND;

    /** The refusals must begin this soon after the last steady request, which allows for a restart, and never pause for longer. */
    private static final long LINKED_NANOS = 90 * Check.SECOND;

    /** Requests that are not steady also end a lock-out if they come more often than this, because somebody is being served. */
    private static final int MAX_STRAYS = 2;

    /** Refusals have begun anew if they come this many times as often as before the requests stopped. */
    private static final int MIN_RISE = 2;

    /** Refusals in the last minutes of the requests may belong to a rolling deployment. */
    private static final long ROLLING_NANOS = 300 * Check.SECOND;

    private static final int MIN_REFUSALS = 10;
    private static final Set<Reason> OF_THE_HANDSHAKE = Set.of(Reason.TOKEN, Reason.TLS, Reason.MALFORMED);

    private final RefusalRates rates = new RefusalRates();
    private final Map<Reason, Long> byReason = new EnumMap<>(Reason.class);

    /** The refusals per nanosecond up to the last steady request. */
    private double earlierRate;

    /** The refusals of the first round, which may be a whole burst and so tell no rate. */
    private long firstCount;

    /** A node's first report may sum up hours, and a monitor has counted the refusals up to its diagnosis. */
    private long countedFromNanos = Long.MAX_VALUE;

    private long requests;
    private long steadySinceNanos = Long.MIN_VALUE;
    private long requestedNanos = Long.MIN_VALUE;
    private long lastSteadyNanos = Long.MIN_VALUE;
    private Optional<Refusals> refusals = Optional.empty();

    /** Whether the lock-out is critical. A stray request, such as an operator's test, then no longer ends it. */
    private boolean isEstablished;

    private int strays;

    private boolean canResume = true;

    /** The refusals since the requests have stopped, and their most frequent reason. */
    record Refusals(Reason reason, long count, long sinceNanos, long lastNanos) {
        long lastedNanos() {
            return lastNanos - sinceNanos;
        }
    }

    /**
     * Returns whether only a monitor can tell of a lock-out, because this reader has seen no steady requests. It resumes
     * only once, because a monitor also reads its own word.
     */
    boolean canResume() {
        return canResume;
    }

    /** Goes on with a critical lock-out that a monitor has found. */
    void resume(Refusals told) {
        forget();
        refusals = Optional.of(told);
        byReason.put(told.reason(), told.count());
        countedFromNanos = told.lastNanos();
        isEstablished = true;
        canResume = false;
    }

    /**
     * Returns the refusals of the present lock-out. Call this in each round in which the server or the leader answers.
     *
     * @param unseenNanos when it last did not answer. That nothing was refused until then does not show that the clients gave up
     */
    Optional<Refusals> find(NodeState server, Account account, long unseenNanos, long nowNanos) {
        countedFromNanos = Math.min(countedFromNanos, nowNanos);
        List<Increment> news = account.newRefusals().stream()
                .filter(more -> OF_THE_HANDSHAKE.contains(more.reason()) && more.fromNanos() >= countedFromNanos)
                .toList();
        long count = news.stream().mapToLong(Increment::count).sum();
        // An earlier burst must not be forgotten while this one is compared with it.
        long judgedNanos = refusals.filter(known -> !isEstablished && beganAsRequestsStopped(known))
                .map(Refusals::sinceNanos)
                .orElse(nowNanos);
        rates.add(count, judgedNanos, nowNanos);
        noteRequests(server, nowNanos);
        if (refusals.filter(known -> nowNanos - Math.max(known.lastNanos(), unseenNanos) > LINKED_NANOS)
                .isPresent()) {
            forget();
        }
        if (count > 0) {
            add(news, count, nowNanos);
        }
        if (!isEstablished
                && refusals.filter(known -> known.lastedNanos() > LINKED_NANOS && !hasRisen(known))
                        .isPresent()) {
            // A later rise has nothing to do with the end of the requests.
            lastSteadyNanos = Long.MIN_VALUE;
        }
        Optional<Refusals> found = refusals.filter(known -> isEstablished || isLockOut(known));
        isEstablished = found.filter(known -> known.lastedNanos() >= StalledCheck.LASTING_NANOS)
                .isPresent();
        return found;
    }

    private boolean isLockOut(Refusals known) {
        return beganAsRequestsStopped(known)
                && known.count() >= MIN_REFUSALS
                && known.lastedNanos() >= CommitStall.NOTICED_NANOS
                && hasRisen(known)
                && outgrowsEarlierBursts(known);
    }

    private boolean beganAsRequestsStopped(Refusals known) {
        return lastSteadyNanos >= known.sinceNanos() - LINKED_NANOS;
    }

    private boolean hasRisen(Refusals known) {
        return known.count() - firstCount >= MIN_RISE * earlierRate * known.lastedNanos();
    }

    /** A burst of a forgotten process is far above its mean rate. A lock-out outgrows any burst, if it lasts long enough. */
    private boolean outgrowsEarlierBursts(Refusals known) {
        return known.count() >= MIN_RISE * rates.mostWithin(known.lastedNanos(), known.sinceNanos() - ROLLING_NANOS);
    }

    private void noteRequests(NodeState server, long nowNanos) {
        long counted = server.facts().figures().getRowCountsList().stream()
                .filter(count -> count.getRow() != Row.ROW_EXPIRY && count.getRow() != Row.ROW_DISCONNECT)
                .mapToLong(RowCount::getCount)
                .sum();
        // A restarted server counts from 0 again.
        if (counted > requests) {
            noteRequest(nowNanos);
        }
        requests = counted;
    }

    private void noteRequest(long nowNanos) {
        if (requestedNanos < nowNanos - PAUSE_NANOS) {
            steadySinceNanos = nowNanos;
            strays++;
        }
        requestedNanos = nowNanos;
        if (nowNanos - steadySinceNanos >= (isEstablished ? BACK_NANOS : STEADY_NANOS)) {
            if (isEstablished) {
                // The refusals of this lock-out must not hide the next.
                rates.forgetBefore(steadySinceNanos);
            }
            // A short run of requests may fall between two attempts of a forgotten process, or follow its start.
            earlierRate = Math.max(rates.since(Long.MIN_VALUE, nowNanos), rates.since(steadySinceNanos, nowNanos));
            lastSteadyNanos = nowNanos;
            canResume = false;
            forget();
        } else if (!isEstablished) {
            forget();
        } else if (strays > MAX_STRAYS) {
            lastSteadyNanos = Long.MIN_VALUE;
            forget();
        }
    }

    private void forget() {
        refusals = Optional.empty();
        byReason.clear();
        isEstablished = false;
        strays = 0;
    }

    private void add(List<Increment> news, long count, long nowNanos) {
        news.forEach(more -> byReason.merge(more.reason(), more.count(), Long::sum));
        firstCount = refusals.isEmpty() ? count : firstCount;
        refusals = Optional.of(new Refusals(
                Collections.max(byReason.entrySet(), Map.Entry.comparingByValue())
                        .getKey(),
                refusals.map(Refusals::count).orElse(0L) + count,
                refusals.map(Refusals::sinceNanos).orElse(nowNanos),
                nowNanos));
    }
}
