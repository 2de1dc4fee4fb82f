package io.ticketing.app.operations.analysis.locks;

import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.state.KeyMirror;
import io.ticketing.app.operations.state.QueuedRequest;
import io.ticketing.app.operations.state.WaitStart;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The waits that are known from events, in order of arrival. Waits beyond the size limit are only counted. A key's count of
 * waiters reveals those that are {@linkplain #unseen missing}.
 */
public final class WaitQueues {
    /** How much a key's reported state and an event may differ about the time of the same occurrence. */
    static final long TOLERANCE_NANOS = 100_000_000L;

    private final KeyMirror keys;
    private final Coverage coverage;
    private final int limit;
    private final Set<Wait> all = new LinkedHashSet<>();
    private final Map<Key, Set<Wait>> byKey = new HashMap<>();
    private final Map<String, Set<Wait>> byHost = new HashMap<>();
    private final Map<QueuedRequest, Set<Wait>> byRequest = new HashMap<>();

    /** How many of the requests in each queue want other keys too. */
    private final Map<Key, Integer> setWaits = new HashMap<>();

    private long leftOut;

    WaitQueues(KeyMirror keys, Coverage coverage, int limit) {
        this.keys = keys;
        this.coverage = coverage;
        this.limit = limit;
    }

    void add(Wait wait) {
        if (isFull()) {
            leftOut++;
            return;
        }
        ReportedEvent queued = wait.queued();
        wait.client().noteWaits(1);
        all.add(wait);
        countSet(queued.keys(), 1);
        add(wait, QueuedRequest.of(queued), byRequest);
        add(wait, ClientId.hostOf(wait.address()), byHost);
        queued.keys().forEach(key -> add(wait, key, byKey));
    }

    /** Returns the wait that this outcome ends, or null if the start of the wait was not seen. */
    @Nullable
    Wait find(ReportedEvent outcome) {
        return byRequest.getOrDefault(QueuedRequest.of(outcome), Set.of()).stream()
                .findFirst()
                .orElse(null);
    }

    void date(WaitStart start) {
        byRequest.getOrDefault(start.request(), Set.of()).forEach(wait -> wait.date(start));
    }

    /** Returns the waits of a host, of which there are none if the host is unknown. */
    public Collection<Wait> ofHost(String host) {
        return host.isEmpty() ? Set.of() : byHost.getOrDefault(host, Set.of());
    }

    /** Returns the waits for one key in order of arrival. */
    public Collection<Wait> at(Key key) {
        return byKey.getOrDefault(key, Set.of());
    }

    /** Returns how many of the waits {@linkplain #at at a key} are for a set of keys. */
    public int setsAt(Key key) {
        return setWaits.getOrDefault(key, 0);
    }

    /** Returns the length of a key's queue, with the requests whose events were not seen. */
    public int countAt(Key key) {
        ReportedKey state = keys.contended().get(key);
        return Math.max(at(key).size(), state == null ? 0 : state.waiters());
    }

    /**
     * Returns the waiters that the server counts for a key but whose events were not seen.
     * The server reports the start of the oldest wait. The other waiters are assumed to
     * have waited since events began to be seen.
     */
    public List<WaiterGroup> unseen(Key key, long nowNanos) {
        ReportedKey state = keys.contended().get(key);
        Collection<Wait> seen = at(key);
        if (state == null || state.waiters() <= seen.size()) {
            return List.of();
        }

        int count = state.waiters() - seen.size();
        long oldest = state.oldestWaiterSinceNanos();
        if (seen.stream().anyMatch(wait -> wait.sinceNanos() - oldest < TOLERANCE_NANOS)) {
            // The oldest waiter's event was seen, so the unseen waiters came later. Usually their events have just not
            // arrived yet.
            return List.of(new WaiterGroup(count, Math.max(oldest, state.changedNanos())));
        }
        WaiterGroup first = new WaiterGroup(1, oldest);
        long since = Math.max(oldest, coverage.unbrokenSinceNanos(nowNanos));
        return count == 1 ? List.of(first) : List.of(first, new WaiterGroup(count - 1, since));
    }

    void remove(Wait wait) {
        all.remove(wait);
        countSet(wait.queued().keys(), -1);
        wait.client().noteWaits(-1);
        remove(wait, QueuedRequest.of(wait.queued()), byRequest);
        remove(wait, ClientId.hostOf(wait.address()), byHost);
        wait.queued().keys().forEach(key -> remove(wait, key, byKey));
    }

    private void countSet(List<Key> wanted, int change) {
        if (wanted.size() > 1) {
            wanted.forEach(
                    key -> setWaits.merge(key, change, (count, more) -> count + more == 0 ? null : count + more));
        }
    }

    private static <K> void add(Wait wait, K under, Map<K, Set<Wait>> index) {
        index.computeIfAbsent(under, _ -> new LinkedHashSet<>(1)).add(wait);
    }

    private static <K> void remove(Wait wait, K under, Map<K, Set<Wait>> index) {
        index.computeIfPresent(under, (_, waits) -> waits.remove(wait) && waits.isEmpty() ? null : waits);
    }

    public Collection<Wait> all() {
        return all;
    }

    /** Returns whether further waits are only counted. */
    public boolean isFull() {
        return all.size() >= limit;
    }

    /** Returns how many waits were dropped because of the size limit. */
    public long leftOut() {
        return leftOut;
    }
}
