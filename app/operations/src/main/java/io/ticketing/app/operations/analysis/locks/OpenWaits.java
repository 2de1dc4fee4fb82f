package io.ticketing.app.operations.analysis.locks;

import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.state.KeyMirror;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.Collection;
import java.util.List;

/**
 * Finds the waits in progress that are known only from a key's count of waiters, because their events were not seen.
 */
public final class OpenWaits {
    /** How much a key's reported state and an event may differ about the time of the same occurrence. */
    static final long TOLERANCE_NANOS = 100_000_000L;

    private final WaitQueues queues;
    private final KeyMirror keys;
    private final Coverage coverage;

    OpenWaits(WaitQueues queues, KeyMirror keys, Coverage coverage) {
        this.queues = queues;
        this.keys = keys;
        this.coverage = coverage;
    }

    /** Returns the length of a key's queue, with the requests whose events were not seen. */
    public int countAt(Key key) {
        ReportedKey state = keys.contended().get(key);
        return Math.max(queues.at(key).size(), state == null ? 0 : state.waiters());
    }

    /**
     * Returns the waiters that the server counts for a key but whose events were not seen.
     * The server reports the start of the oldest wait. The other waiters are assumed to
     * have waited since events began to be seen.
     */
    public List<WaiterGroup> unseen(Key key, long nowNanos) {
        ReportedKey state = keys.contended().get(key);
        Collection<Wait> seen = queues.at(key);
        if (state == null || state.waiters() <= seen.size()) {
            return List.of();
        }

        int count = state.waiters() - seen.size();
        long oldest = state.oldestWaiterSinceNanos();
        if (seen.stream().anyMatch(wait -> wait.sinceNanos() - oldest < TOLERANCE_NANOS)) {
            // The oldest waiter's event was seen, so the unseen waiters came later. Usually their events have just not
            // arrived yet.
            return List.of(new WaiterGroup(state.key(), count, Math.max(oldest, state.changedNanos())));
        }
        WaiterGroup first = new WaiterGroup(state.key(), 1, oldest);
        long since = Math.max(oldest, coverage.unbrokenSinceNanos(nowNanos));
        return count == 1 ? List.of(first) : List.of(first, new WaiterGroup(state.key(), count - 1, since));
    }
}
