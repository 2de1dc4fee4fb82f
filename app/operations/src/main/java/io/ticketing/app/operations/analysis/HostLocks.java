package io.ticketing.app.operations.analysis;

import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.platform.words.NaturalOrder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one host holds and waits for. Instances are immutable.
 *
 * @param held the keys that it holds, those with the most waiters first; at most {@value #MAX_LISTED}
 * @param waits the keys that it waits for, the oldest wait first; at most {@value #MAX_LISTED}
 */
public record HostLocks(List<ReportedKey> held, int heldInAll, List<Waiting> waits, int waitsInAll) {

    public static final HostLocks NONE = new HostLocks(List.of(), 0, List.of(), 0);

    private static final int MAX_LISTED = 500;

    private static final Comparator<ReportedKey> MOST_WANTED_FIRST =
            Comparator.comparingInt(ReportedKey::waiters).reversed().thenComparing(ReportedKey::key, NaturalOrder.KEYS);

    /**
     * The requests of the host that wait for one key. A request for a set of keys counts for each of them.
     *
     * @param sinceNanos when the oldest began to wait, from the local monotonic clock
     */
    public record Waiting(ReportedKey state, int requests, long sinceNanos) {

        private Waiting plus(Waiting other) {
            return new Waiting(state, requests + other.requests, Math.min(sinceNanos, other.sinceNanos));
        }
    }

    static HostLocks of(Subject.OfAddress host, LockTracker tracker) {
        Map<Key, ReportedKey> keys = tracker.keys().all();
        List<ReportedKey> held = keys.values().stream().filter(host::holds).toList();
        List<Waiting> waits = tracker.queues().all().stream()
                .filter(wait -> host.includes(wait.address()))
                .flatMap(wait -> wait.queued().keys().stream()
                        .flatMap(key -> Stream.ofNullable(keys.get(key)))
                        .map(state -> new Waiting(state, 1, wait.sinceNanos())))
                .collect(Collectors.toMap(wait -> wait.state().key(), wait -> wait, Waiting::plus))
                .values()
                .stream()
                .sorted(Comparator.comparingLong(Waiting::sinceNanos))
                .toList();
        Stream<ReportedKey> wanted = held.stream().filter(state -> state.waiters() > 0);
        Stream<ReportedKey> others = held.stream().filter(state -> state.waiters() == 0);
        List<ReportedKey> listed = Stream.concat(wanted, others.limit(MAX_LISTED))
                .sorted(MOST_WANTED_FIRST)
                .limit(MAX_LISTED)
                .toList();
        return new HostLocks(
                listed, held.size(), waits.stream().limit(MAX_LISTED).toList(), waits.size());
    }
}
