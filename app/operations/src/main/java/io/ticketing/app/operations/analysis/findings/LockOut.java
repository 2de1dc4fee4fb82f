package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.account.Account;
import io.ticketing.app.operations.analysis.nodes.ConnectionRefusals.Increment;
import io.ticketing.app.operations.analysis.nodes.ConnectionRefusals.Reason;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Stall;
import io.ticketing.observer.proto.Row;
import io.ticketing.observer.proto.RowCount;
import java.util.Optional;
import java.util.Set;

/**
 * Finds a server whose steady requests have all stopped, while it keeps refusing the connections of hosts that used to get
 * locks. Times are from the local monotonic clock. This class is not thread-safe.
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

    private static final int MIN_REFUSALS = 10;
    private static final Set<Reason> OF_THE_HANDSHAKE = Set.of(Reason.TOKEN, Reason.TLS, Reason.MALFORMED);

    private long requests;
    private long steadySinceNanos = Long.MIN_VALUE;
    private long requestedNanos = Long.MIN_VALUE;
    private long lastSteadyNanos = Long.MIN_VALUE;
    private Optional<Refusals> refusals = Optional.empty();

    /** Whether the lock-out is critical. A stray request, such as an operator's test, then no longer ends it. */
    private boolean isEstablished;

    private int strays;

    /** The lock-out as a monitor has told it, while this reader goes on with it. */
    private Optional<Refusals> resumed = Optional.empty();

    private boolean canResume = true;

    /** The refusals since the requests have stopped, and the reason of the newest. */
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
        resumed = Optional.of(told);
        refusals = resumed;
        isEstablished = true;
        canResume = false;
    }

    /** Returns the refusals of the present lock-out. Call this in each round in which the server or the leader answers. */
    Optional<Refusals> find(NodeState server, Account account, long nowNanos) {
        noteRequests(server, nowNanos);
        if (refusals.filter(known -> nowNanos - known.lastNanos() > LINKED_NANOS)
                .isPresent()) {
            forget();
        }
        account.newRefusals().stream()
                .filter(more -> OF_THE_HANDSHAKE.contains(more.reason())
                        && (account.hosts().hadLock(more.host()) || continuesResumed(more)))
                .forEach(more -> add(more, nowNanos));
        Optional<Refusals> found = refusals.filter(known -> isEstablished || isLockOut(known));
        isEstablished = found.filter(known -> known.lastedNanos() >= StalledCheck.LASTING_NANOS)
                .isPresent();
        return found;
    }

    /** A monitor does not tell the hosts, so any that is refused in the same way counts. It has counted the older refusals. */
    private boolean continuesResumed(Increment more) {
        return resumed.filter(told -> more.fromNanos() >= told.lastNanos()
                        && (more.reason() == Reason.TOKEN) == (told.reason() == Reason.TOKEN))
                .isPresent();
    }

    private boolean isLockOut(Refusals known) {
        return lastSteadyNanos >= known.sinceNanos() - LINKED_NANOS
                && known.count() >= MIN_REFUSALS
                && known.lastedNanos() >= Stall.NOTICED_NANOS;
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
        resumed = Optional.empty();
        isEstablished = false;
        strays = 0;
    }

    private void add(Increment more, long nowNanos) {
        Refusals before = refusals.orElse(new Refusals(more.reason(), 0, nowNanos, nowNanos));
        refusals =
                Optional.of(new Refusals(more.reason(), before.count() + more.count(), before.sinceNanos(), nowNanos));
    }
}
