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
 * one. The protocols do not mark a repeated request. A request counts as one if it comes from the same host, asks for
 * the same keys and lease, and arrives before the earlier request would have timed out. On wire 0.3 it must also have
 * the same owner or series of owners.
 *
 * <p>If several waits fit, the one with the same owner is taken, and otherwise the one with the nearest deadline:
 * {@code Locks} asks again with a new owner for the rest of its time. This class is not thread-safe.
 */
final class InterruptedWaits {
    private static final Comparator<SeenWait> BY_DEADLINE = Comparator.comparingLong(SeenWait::deadlineNanos)
            .thenComparingLong(wait -> wait.queued().sequence());

    private final Map<Asker, Candidates> byAsker = new HashMap<>();
    private int size;

    private record Asker(String host, OptionalLong series, List<Key> keys, long leaseSeconds) {
        static Asker of(ReportedEvent request) {
            ClientId client = ClientId.of(request);
            OptionalLong series =
                    request.wire() == WireVersion.V0_3 ? OptionalLong.of(client.firstOwner()) : OptionalLong.empty();
            return new Asker(client.host(), series, request.keys(), request.leaseSeconds());
        }
    }

    private static final class Candidates {
        private final NavigableSet<SeenWait> byDeadline = new TreeSet<>(BY_DEADLINE);
        private final Map<Long, SeenWait> byOwner = new HashMap<>();

        boolean add(SeenWait wait) {
            byOwner.put(wait.queued().owner(), wait);
            return byDeadline.add(wait);
        }

        Optional<SeenWait> takeFor(SeenWait next) {
            SeenWait same = byOwner.get(next.queued().owner());
            Stream<SeenWait> fitting = same != null
                    ? Stream.of(same)
                    : Stream.concat(
                            Stream.ofNullable(byDeadline.floor(next)), Stream.ofNullable(byDeadline.higher(next)));
            Optional<SeenWait> taken = fitting.filter(earlier -> next.queuedNanos() <= earlier.deadlineNanos())
                    .min(Comparator.comparingLong(earlier -> Math.abs(earlier.deadlineNanos() - next.deadlineNanos())));
            taken.ifPresent(wait -> {
                byDeadline.remove(wait);
                byOwner.remove(wait.queued().owner(), wait);
            });
            return taken;
        }
    }

    void add(SeenWait wait) {
        if (size < SeenWaits.MAX_WAITS
                && byAsker.computeIfAbsent(Asker.of(wait.queued()), _ -> new Candidates())
                        .add(wait)) {
            size++;
        }
    }

    /** Returns the wait, dated from the interrupted wait that it continues, if any. Each of those is continued once. */
    SeenWait resume(SeenWait next) {
        Candidates candidates = size == 0 ? null : byAsker.get(Asker.of(next.queued()));
        SeenWait earlier = candidates == null ? null : candidates.takeFor(next).orElse(null);
        if (candidates == null || earlier == null) {
            return next;
        }
        if (candidates.byDeadline.isEmpty()) {
            byAsker.remove(Asker.of(next.queued()));
        }
        size--;
        return next.continuing(earlier);
    }

    Stream<SeenWait> all() {
        return byAsker.values().stream().flatMap(candidates -> candidates.byDeadline.stream());
    }

    void clear() {
        byAsker.clear();
        size = 0;
    }
}
