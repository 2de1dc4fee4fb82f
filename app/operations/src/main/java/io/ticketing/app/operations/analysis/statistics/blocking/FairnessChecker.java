package io.ticketing.app.operations.analysis.statistics.blocking;

import io.ticketing.app.operations.analysis.locks.LockListener;
import io.ticketing.app.operations.analysis.locks.Wait;
import io.ticketing.app.operations.analysis.locks.WaitQueues;
import io.ticketing.app.operations.platform.BoundedDeque;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks that each grant respects the order of the queue. After a release, the first waiter must get the key; after an
 * expiry, any request may get it. See {@code docs/matrix.md}. A violation is reported only if no event was missed since
 * the overtaken request was queued.
 */
public final class FairnessChecker implements LockListener {
    private static final int KEPT = 100;

    private final ArrayDeque<Overtaking> newest = new BoundedDeque<>(KEPT);
    private final WaitQueues queues;
    private long errors;
    private long checked;
    private long unchecked;
    private long overtakenByExpiry;

    public FairnessChecker(WaitQueues queues) {
        this.queues = queues;
    }

    /**
     * Withdraws the violations that involve waiters of the previous term. The events of a new term can arrive shortly
     * before the statistics that announce the term, and the old waiters then only seem to be overtaken.
     */
    @Override
    public void newLeader(String node, long sinceNanos, boolean isFirst) {
        int before = newest.size();
        newest.removeIf(error ->
                error.overtaken().queuedNanos() < sinceNanos && error.grant().atNanos() >= sinceNanos);
        errors -= before - newest.size();
    }

    @Override
    public void granting(ReportedEvent grant, @Nullable Wait own) {
        if (grant.row() == MatrixRow.A4 && own == null) {
            unchecked++;
            return;
        }
        checked++;
        for (Key key : grant.keys()) {
            Collection<Wait> queue = queues.at(key);
            if (!queue.isEmpty()) {
                List<Wait> ahead = queue.stream()
                        .takeWhile(wait -> wait != own)
                        .filter(Wait::isCertain)
                        .toList();
                judge(grant, own, key, ahead);
            }
        }
    }

    private void judge(ReportedEvent grant, @Nullable Wait own, Key key, List<Wait> overtaken) {
        if (isByExpiry(grant)) {
            overtakenByExpiry += overtaken.size();
        } else if (!overtaken.isEmpty()) {
            errors++;
            newest.addFirst(new Overtaking(key, overtaken.getFirst(), grant, own == null ? 0 : own.sequence()));
        }
    }

    private static boolean isByExpiry(ReportedEvent grant) {
        return grant.row() == MatrixRow.A2 || grant.cause() == MatrixRow.EXPIRY;
    }

    /** Returns the results so far. */
    public FairnessReport report() {
        return new FairnessReport(List.copyOf(newest), errors, checked, unchecked, overtakenByExpiry);
    }
}
