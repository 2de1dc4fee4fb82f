package io.ticketing.app.operations.analysis.locks;

import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.state.KeyMirror;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * A view of the waits in progress: those known from the server's events, and those known only from a key's count of
 * waiters.
 */
public final class OpenWaits {
    /** How much a key's reported state and an event may differ about the time of the same occurrence. */
    static final long TOLERANCE_NANOS = 100_000_000L;

    private final WaitQueues queues;
    private final KeyMirror keys;
    private final Coverage coverage;
    private final CountedWaits counted;

    OpenWaits(WaitQueues queues, KeyMirror keys, Coverage coverage, CountedWaits counted) {
        this.queues = queues;
        this.keys = keys;
        this.coverage = coverage;
        this.counted = counted;
    }

    public WaitQueues queues() {
        return queues;
    }

    public KeyMirror keys() {
        return keys;
    }

    public Coverage coverage() {
        return coverage;
    }

    /** Returns all waits in progress. A request for several keys appears once for each of them. */
    public List<WaiterGroup> byKey(long nowNanos) {
        List<WaiterGroup> all = new ArrayList<>(unseen(nowNanos));
        for (Wait wait : queues.all()) {
            wait.queued().keys().forEach(key -> all.add(new WaiterGroup(key, 1, wait.queuedNanos())));
        }
        return all;
    }

    /** Returns how many requests have been waiting for at least this long. */
    public long countOlderThan(long ageNanos, long nowNanos) {
        long seen = queues.all().stream()
                .filter(wait -> nowNanos - wait.sinceNanos() >= ageNanos)
                .count();
        return seen
                + unseen(nowNanos).stream()
                        .filter(group -> nowNanos - group.sinceNanos() >= ageNanos)
                        .mapToLong(WaiterGroup::count)
                        .sum();
    }

    public List<WaiterGroup> of(Subject subject, long nowNanos) {
        List<WaiterGroup> all = new ArrayList<>(unseen(subject, nowNanos));
        for (Wait wait : queues.of(subject)) {
            Key key = subject instanceof Subject.OfKey(Key wanted)
                    ? wanted
                    : wait.queued().keys().getFirst();
            all.add(new WaiterGroup(key, 1, wait.queuedNanos()));
        }
        return all;
    }

    public List<WaiterGroup> unseen(long nowNanos) {
        return keys.contended().keySet().stream()
                .flatMap(key -> unseen(new Subject.OfKey(key), nowNanos).stream())
                .toList();
    }

    /**
     * Returns the waiters that the server counts for a key but whose events were not seen. The list is empty if
     * {@code subject} is not a key. The server reports the start of the oldest wait. The other waiters are assumed to
     * have waited since events began to be seen.
     */
    public List<WaiterGroup> unseen(Subject subject, long nowNanos) {
        ReportedKey state =
                subject instanceof Subject.OfKey(Key key) ? keys.contended().get(key) : null;
        Collection<Wait> seen = queues.of(subject);
        if (state == null || state.waiters() <= seen.size()) {
            return List.of();
        }
        return counted.remainderOf(beyond(seen, state, nowNanos), state);
    }

    private List<WaiterGroup> beyond(Collection<Wait> seen, ReportedKey state, long nowNanos) {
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
