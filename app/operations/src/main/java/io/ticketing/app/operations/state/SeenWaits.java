package io.ticketing.app.operations.state;

import io.ticketing.app.operations.platform.BoundedDeque;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedWaiter;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows the waits in the events from one {@link Tenure} to the next. A tenure's first events may arrive before it is
 * known to have begun. Instants use the local monotonic clock. This class is not thread-safe.
 */
final class SeenWaits {
    static final int MAX_WAITS = 100_000;

    /** An event and a key's state may report the same instant with a difference of up to this much. */
    static final long TOLERANCE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A connection that closed at most this long before an outage may have been closed by it. */
    private static final long DROP_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final int MAX_ENDED = 10_000;

    private final Map<QueuedRequest, SeenWait> open = new BoundedMap<>(MAX_WAITS, false);
    private final Map<Key, Map<QueuedRequest, SeenWait>> resumed = new HashMap<>();

    /** The waits that have just left a queue without a reply, with the instants at which they did. */
    private final Map<SeenWait, Long> dropped = new BoundedMap<>(MAX_WAITS, false);

    /** The tenure's first requests that have ended, which a history that is read later still takes for waiting. */
    private final Set<QueuedRequest> ended = BoundedMap.newSet(MAX_ENDED, false);

    /** The newest answers, which may turn out to belong to a tenure that is not known yet. */
    private final ArrayDeque<SeenWait> answered = new BoundedDeque<>(MAX_ENDED);

    private InterruptedWaits interrupted = new InterruptedWaits();
    private News news = new News();
    private @Nullable Tenure tenure;
    private long followedUntilNanos = Long.MIN_VALUE;
    private boolean hasEarlierTerms;

    /** The waits that were found to be resumed, and the keys whose resumed waits have changed. */
    record News(List<WaitStart> starts, Set<Key> keys) {
        News() {
            this(new ArrayList<>(), new HashSet<>());
        }
    }

    News takeNews() {
        News taken = news;
        news = new News();
        return taken;
    }

    /** Begins a tenure. The one before it was observed until {@code earlierUntilNanos}. */
    void begin(Tenure next, long earlierUntilNanos) {
        tenure = next;
        followedUntilNanos = earlierUntilNanos;
        ended.clear();
        interruptEarlierWaits(next, earlierUntilNanos);
    }

    private void interruptEarlierWaits(Tenure current, long outageNanos) {
        hasEarlierTerms = false;
        forgetDropsBefore(outageNanos);
        dropped.keySet().stream().filter(wait -> !wait.isOf(current)).forEach(interrupted::add);
        dropped.clear();
        removeIf(wait -> !wait.isOf(current)).forEach(interrupted::add);
        answered.forEach(this::settle);
        answered.clear();
        List.copyOf(open.values()).forEach(wait -> put(resume(wait)));
    }

    void accept(ReportedEvent event, String serverId) {
        switch (event.kind()) {
            case QUEUED -> queued(new SeenWait(serverId, event, event.atNanos()));
            case GRANTED, TIMED_OUT, BUSY -> {
                if (event.row() == MatrixRow.A4) {
                    end(event).filter(wait -> !wait.isResumed()).ifPresent(this::keepAnswered);
                } else if (event.kind() != ObservedEvent.Kind.TIMED_OUT) {
                    answeredAtOnce(new SeenWait(serverId, event, event.atNanos()));
                }
            }
            case WAITER_DROPPED -> end(event).ifPresent(wait -> drop(wait, event.atNanos()));
            case ACQUIRE_REQUESTED, RELEASE_REQUESTED, RELEASED, NOT_CURRENT, EXPIRED, GRANT_RETURNED -> {}
        }
    }

    private void queued(SeenWait wait) {
        Tenure current = tenure;
        if (current != null && current.beganAfter(wait.queued())) {
            // A new leader also sends the events of its earlier terms, which may have been followed already.
            if (wait.queuedNanos() <= followedUntilNanos) {
                return;
            }
            hasEarlierTerms = true;
        } else if (current != null && hasEarlierTerms) {
            interruptEarlierWaits(current, current.sinceNanos());
        }
        remove(wait.request()).ifPresent(repeated -> dropped.put(repeated, wait.queuedNanos()));
        put(resume(wait));
    }

    private void answeredAtOnce(SeenWait request) {
        if (!resume(request).isResumed()) {
            keepAnswered(request);
        }
    }

    private void keepAnswered(SeenWait request) {
        answered.addLast(request);
    }

    /** A repeated request that has been answered ends its interrupted wait, so the client's next one begins a new wait. */
    private void settle(SeenWait request) {
        var _ = resume(request);
    }

    private SeenWait resume(SeenWait wait) {
        return tenure != null && !wait.isResumed() && wait.isOf(tenure) && tenure.allowsReturnAt(wait.queuedNanos())
                ? interrupted.resume(wait)
                : wait;
    }

    private void put(SeenWait wait) {
        open.put(wait.request(), wait);
        if (wait.isResumed()) {
            wait.queued()
                    .keys()
                    .forEach(key ->
                            resumed.computeIfAbsent(key, _ -> new HashMap<>()).put(wait.request(), wait));
            news.keys().addAll(wait.queued().keys());
            news.starts().add(new WaitStart(wait.request(), wait.queued().sequence(), wait.sinceNanos()));
        }
    }

    /** A client may reconnect more than once until it has settled on the new leader. */
    private void drop(SeenWait wait, long atNanos) {
        dropped.put(wait, atNanos);
        if (wait.isResumed() && atNanos - wait.queuedNanos() <= DROP_NANOS) {
            interrupted.add(wait);
        }
    }

    private Optional<SeenWait> end(ReportedEvent outcome) {
        QueuedRequest request = QueuedRequest.of(outcome);
        long queuedNanos = outcome.atNanos() - TimeUnit.MILLISECONDS.toNanos(outcome.waitedMillis());
        if (tenure != null && tenure.allowsReturnAt(queuedNanos)) {
            ended.add(request);
        }
        return remove(request);
    }

    private Optional<SeenWait> remove(QueuedRequest request) {
        for (Key key : request.keys()) {
            Map<QueuedRequest, SeenWait> ofKey = resumed.get(key);
            if (ofKey != null && ofKey.remove(request) != null) {
                news.keys().add(key);
            }
        }
        return Optional.ofNullable(open.remove(request));
    }

    /** Ends the open waits that meet the condition, but lets them be resumed if an outage follows at once. */
    void dropIf(Predicate<SeenWait> condition, long nowNanos) {
        removeIf(condition).forEach(wait -> dropped.put(wait, nowNanos));
    }

    /** Ends the open waits that meet the condition for good. */
    void forgetIf(Predicate<SeenWait> condition) {
        var _ = removeIf(condition);
    }

    private List<SeenWait> removeIf(Predicate<SeenWait> condition) {
        List<SeenWait> removed = open.values().stream().filter(condition).toList();
        removed.forEach(wait -> remove(wait.request()));
        return removed;
    }

    /** Takes over the waits of an observation that began earlier and has reached the same tenure. */
    void learn(SeenWaits past) {
        interrupted = past.interrupted;
        for (SeenWait wait : List.copyOf(open.values())) {
            SeenWait known = past.open.remove(wait.request());
            if (known == null || known.queued().sequence() != wait.queued().sequence()) {
                put(resume(wait));
            } else if (known.isResumed()) {
                put(wait.continuing(known));
            }
        }
        past.open.values().stream()
                .filter(wait -> !ended.contains(wait.request()))
                .forEach(this::put);
    }

    /** Forgets what can no longer be resumed. Call it only while the current tenure is observed. */
    void sweep(long nowNanos) {
        forgetDropsBefore(nowNanos);
        if (tenure != null && !tenure.allowsReturnAt(nowNanos)) {
            interrupted.clear();
        }
        resumed.values().forEach(waits -> waits.keySet().removeIf(request -> !open.containsKey(request)));
        resumed.values().removeIf(Map::isEmpty);
    }

    private void forgetDropsBefore(long outageNanos) {
        dropped.values().removeIf(droppedNanos -> droppedNanos + DROP_NANOS < outageNanos);
    }

    /** Returns the open waits that meet the condition, and those whose clients may still ask again after an outage. */
    Stream<SeenWait> goingOn(Predicate<SeenWait> isQueued) {
        return Stream.concat(open.values().stream().filter(isQueued), interrupted.all());
    }

    /** Returns, for each key, when its oldest known request was queued. */
    Map<Key, Long> oldestQueued() {
        Map<Key, Long> oldest = new HashMap<>();
        Stream.concat(open.values().stream(), dropped.keySet().stream())
                .forEach(wait -> wait.queued().keys().forEach(key -> oldest.merge(key, wait.queuedNanos(), Math::min)));
        return oldest;
    }

    /** Returns the key with each resumed wait dated from its client's first request. */
    ReportedKey dated(ReportedKey key) {
        Map<QueuedRequest, SeenWait> waits = key.waiters() == 0 ? null : resumed.get(key.key());
        if (waits == null) {
            return key;
        }
        long oldestNanos = waits.values().stream()
                .filter(wait -> mayBeQueuedAt(key, wait))
                .mapToLong(SeenWait::sinceNanos)
                .reduce(key.oldestWaiterSinceNanos(), Math::min);
        List<ObservedWaiter> queue = key.queue().stream()
                .map(waiter -> dated(waiter, waits.get(QueuedRequest.of(key.key(), waiter))))
                .toList();
        return key.withWaiters(key.waiters(), oldestNanos, queue);
    }

    /** A request that is older than the server's oldest waiter has left the queue. */
    static boolean mayBeQueuedAt(ReportedKey key, SeenWait wait) {
        return wait.queuedNanos() + TOLERANCE_NANOS >= key.oldestWaiterSinceNanos();
    }

    private static ObservedWaiter dated(ObservedWaiter waiter, @Nullable SeenWait wait) {
        return wait == null || waiter.queuedNanos() > wait.queuedNanos() + TOLERANCE_NANOS
                ? waiter
                : new ObservedWaiter(
                        waiter.owner(),
                        waiter.connection(),
                        waiter.address(),
                        wait.sinceNanos(),
                        waiter.waitEndsNanos(),
                        waiter.leaseMillis(),
                        waiter.setKeys(),
                        waiter.wire());
    }
}
