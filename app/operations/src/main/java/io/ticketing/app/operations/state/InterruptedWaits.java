package io.ticketing.app.operations.state;

import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.WireVersion;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The waits that ended without an outcome when a server lost its queues, and the rule by which a new request continues
 * one: it comes from the same host, for the same keys and lease, before the earlier request would have timed out. On
 * wire 0.3 it also has the same owner. Wire 0.4 has no owners, so there the wait with the nearest deadline is taken.
 * This class is not thread-safe.
 */
final class InterruptedWaits {
    private static final Comparator<SeenWait> BY_DEADLINE = Comparator.comparingLong(SeenWait::deadlineNanos)
            .thenComparingLong(wait -> wait.queued().sequence());

    private final Map<Asker, NavigableSet<SeenWait>> byAsker = new HashMap<>();
    private int size;

    private record Asker(String host, List<Key> keys, long leaseSeconds, OptionalLong owner) {
        Asker(ReportedEvent request) {
            this(
                    ClientId.hostOf(request.address()),
                    request.keys(),
                    request.leaseSeconds(),
                    request.wire() == WireVersion.V0_3 ? OptionalLong.of(request.owner()) : OptionalLong.empty());
        }
    }

    void add(SeenWait wait) {
        if (size < SeenWaits.MAX_WAITS
                && byAsker.computeIfAbsent(new Asker(wait.queued()), _ -> new TreeSet<>(BY_DEADLINE))
                        .add(wait)) {
            size++;
        }
    }

    /** Returns the wait, dated from the interrupted wait that it continues, if any. Each of those is continued once. */
    SeenWait resume(SeenWait next) {
        NavigableSet<SeenWait> candidates = size == 0 ? null : byAsker.get(new Asker(next.queued()));
        if (candidates == null) {
            return next;
        }
        Optional<SeenWait> nearest = Stream.concat(
                        Stream.ofNullable(candidates.floor(next)), Stream.ofNullable(candidates.higher(next)))
                .filter(earlier -> next.queuedNanos() <= earlier.deadlineNanos())
                .min(Comparator.comparingLong(earlier -> Math.abs(earlier.deadlineNanos() - next.deadlineNanos())));
        if (nearest.isEmpty()) {
            return next;
        }
        candidates.remove(nearest.get());
        if (candidates.isEmpty()) {
            byAsker.remove(new Asker(next.queued()));
        }
        size--;
        return next.continuing(nearest.get());
    }

    void clear() {
        byAsker.clear();
        size = 0;
    }
}
