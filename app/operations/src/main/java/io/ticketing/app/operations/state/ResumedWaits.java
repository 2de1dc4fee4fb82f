package io.ticketing.app.operations.state;

import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.observer.ObservedWaiter;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Tracks the waits in the events, and recognises a client that retries after a restart or a failover: a request from
 * the same host with the same owner id queues for the same keys, and the earlier wait has had no outcome. Instants use
 * the local monotonic clock. This class is not thread-safe.
 */
final class ResumedWaits {
    /** An event and a key's state may report the same instant with a difference of up to this much. */
    static final long TOLERANCE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A client that retries later than this after the end of an outage is assumed to begin a new wait. */
    private static final long RETURN_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** A connection that closed at most this long before an outage may have been closed by it. */
    private static final long DROP_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final int MAX_WAITS = 100_000;

    private final Map<Waiter, Wait> open = new BoundedMap<>(MAX_WAITS, false);
    private final Map<Key, Map<Waiter, Wait>> resumed = new HashMap<>();
    private long newestNanos = Long.MIN_VALUE;
    private long interruptedNanos = Long.MIN_VALUE;
    private long returnUntilNanos = Long.MAX_VALUE;

    private record Waiter(List<Key> keys, long owner, String host) {
        static Waiter of(List<Key> keys, long owner, String address) {
            return new Waiter(keys, owner, address.substring(0, address.lastIndexOf(':') + 1));
        }
    }

    /**
     * One client's wait.
     *
     * @param droppedNanos when the client's connection closed, or {@link Long#MAX_VALUE} if it is still open
     */
    private record Wait(long firstNanos, long queuedNanos, long endsNanos, long droppedNanos) {}

    /** Records that the server may have lost its queues just after this instant. */
    void interrupt(long atNanos) {
        interruptedNanos = Math.max(atNanos, newestNanos);
        returnUntilNanos = Long.MAX_VALUE;
    }

    /** Records that the server is serving requests again from this instant on. */
    void serveFrom(long atNanos) {
        returnUntilNanos = atNanos + RETURN_NANOS;
    }

    /**
     * Processes new events. Returns the keys for which a client has resumed its wait after a restart or failover, or
     * for which such a resumed wait has ended.
     */
    Set<Key> accept(Changes changes) {
        Set<Key> changed = new HashSet<>();
        if (changes.missedEvents() > 0) {
            // Forget the waits since the last outage, because their outcomes may be among the missed events.
            open.values().removeIf(wait -> wait.queuedNanos() > interruptedNanos);
        }
        for (ReportedEvent event : changes.events()) {
            switch (event.kind()) {
                case QUEUED -> queued(event, changed);
                case GRANTED, TIMED_OUT, BUSY -> end(event, changed);
                case WAITER_DROPPED -> dropped(event, changed);
                case ACQUIRE_REQUESTED, RELEASE_REQUESTED, RELEASED, NOT_CURRENT, EXPIRED, GRANT_RETURNED -> {}
            }
        }
        return changed;
    }

    private void queued(ReportedEvent event, Set<Key> changed) {
        Waiter waiter = waiterOf(event);
        long atNanos = event.atNanos();
        newestNanos = Math.max(newestNanos, atNanos);
        Wait earlier = open.get(waiter);
        long firstNanos = earlier != null && isResumedAt(earlier, atNanos) ? earlier.firstNanos() : atNanos;
        Wait wait =
                new Wait(firstNanos, atNanos, atNanos + TimeUnit.SECONDS.toNanos(event.waitSeconds()), Long.MAX_VALUE);
        open.put(waiter, wait);
        if (firstNanos != atNanos) {
            event.keys().forEach(key -> resumed.computeIfAbsent(key, _ -> new HashMap<>())
                    .put(waiter, wait));
            changed.addAll(event.keys());
        }
    }

    private boolean isResumedAt(Wait earlier, long atNanos) {
        return earlier.queuedNanos() <= interruptedNanos
                && atNanos > interruptedNanos
                && atNanos <= Math.min(returnUntilNanos, earlier.endsNanos())
                && earlier.droppedNanos() >= interruptedNanos - DROP_NANOS;
    }

    private void dropped(ReportedEvent event, Set<Key> changed) {
        Wait wait = open.get(waiterOf(event));
        end(event, changed);
        if (wait != null) {
            open.put(
                    waiterOf(event),
                    new Wait(wait.firstNanos(), wait.queuedNanos(), wait.endsNanos(), event.atNanos()));
        }
    }

    private void end(ReportedEvent event, Set<Key> changed) {
        if (open.isEmpty() && resumed.isEmpty()) {
            return;
        }
        Waiter waiter = waiterOf(event);
        open.remove(waiter);
        for (Key key : event.keys()) {
            Map<Waiter, Wait> ofKey = resumed.get(key);
            if (ofKey != null && ofKey.remove(waiter) != null) {
                changed.add(key);
            }
        }
    }

    private static Waiter waiterOf(ReportedEvent event) {
        return Waiter.of(event.keys(), event.owner(), event.address());
    }

    /** Forgets the waits that can no longer be open or resumed. Call it only while requests are served. */
    void sweep(long nowNanos) {
        if (nowNanos > returnUntilNanos) {
            open.values().removeIf(wait -> wait.endsNanos() < nowNanos || wait.droppedNanos() < nowNanos - DROP_NANOS);
            resumed.values().forEach(waits -> waits.entrySet()
                    .removeIf(wait -> !wait.getValue().equals(open.get(wait.getKey()))));
            resumed.values().removeIf(Map::isEmpty);
        }
    }

    /** Returns, for each key, the start of the oldest wait whose client is known. */
    Map<Key, Long> oldestKnown() {
        Map<Key, Long> oldest = new HashMap<>();
        open.forEach((waiter, wait) -> waiter.keys().forEach(key -> oldest.merge(key, wait.firstNanos(), Math::min)));
        return oldest;
    }

    /**
     * Returns the key's state with corrected start times: a wait that a client has resumed after a restart or failover
     * is dated from the client's first request.
     */
    ReportedKey fromFirstRequests(ReportedKey key) {
        Map<Waiter, Wait> waits = resumed.get(key.key());
        if (waits == null || key.waiters() == 0) {
            return key;
        }
        // A wait that is older than the server's oldest waiter is no longer in the queue.
        long oldestNanos = waits.values().stream()
                .filter(wait -> wait.queuedNanos() + TOLERANCE_NANOS >= key.oldestWaiterSinceNanos())
                .mapToLong(Wait::firstNanos)
                .reduce(key.oldestWaiterSinceNanos(), Math::min);
        List<ObservedWaiter> queue = key.queue().stream()
                .map(waiter -> fromFirstRequest(key.key(), waiter, waits))
                .toList();
        return key.withWaiters(key.waiters(), oldestNanos, queue);
    }

    private static ObservedWaiter fromFirstRequest(Key key, ObservedWaiter waiter, Map<Waiter, Wait> waits) {
        List<Key> keys = waiter.setKeys().isEmpty() ? List.of(key) : waiter.setKeys();
        Wait wait = waits.get(Waiter.of(keys, waiter.owner(), waiter.address()));
        return wait == null || Math.abs(wait.queuedNanos() - waiter.queuedNanos()) > TOLERANCE_NANOS
                ? waiter
                : new ObservedWaiter(
                        waiter.owner(),
                        waiter.connection(),
                        waiter.address(),
                        wait.firstNanos(),
                        waiter.waitEndsNanos(),
                        waiter.leaseMillis(),
                        waiter.setKeys(),
                        waiter.wire());
    }
}
