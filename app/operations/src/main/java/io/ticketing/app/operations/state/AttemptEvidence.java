package io.ticketing.app.operations.state;

import io.ticketing.observer.ObservedWaiter;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Learns from the observed keys and events where a request was queued, and under which address the server saw it. */
final class AttemptEvidence {
    /** The events of a request are observed within this time after its reply. */
    private static final long LAG_NANOS = TimeUnit.SECONDS.toNanos(2);

    private AttemptEvidence() {}

    /** Updates the last attempt from an event of the request's key. */
    static RequestEntry byEvent(RequestEntry entry, ReportedEvent event, Nodes nodes) {
        if (!isAtSource(entry, nodes)) {
            return entry;
        }
        boolean isOurs = RequestEvidence.isAnswerTo(entry, event);
        return switch (event.kind()) {
            case QUEUED ->
                isOurs
                        ? entry.withLastAttempt(last -> last.queuedAt(event.queuePosition(), event.atNanos())
                                .seenFrom(event.address(), event.owner()))
                        : entry;
            case ACQUIRE_REQUESTED ->
                isOurs ? entry.withLastAttempt(last -> last.seenFrom(event.address(), event.owner())) : entry;
            case RELEASE_REQUESTED ->
                isArrivalOfRelease(entry, event)
                        ? entry.withLastAttempt(last -> last.seenFrom(event.address(), event.owner()))
                        : entry;
            case GRANTED, TIMED_OUT, BUSY, RELEASED, NOT_CURRENT, EXPIRED, WAITER_DROPPED, GRANT_RETURNED -> entry;
        };
    }

    /** A force release is left out, because the holder may send the same release at the same moment. */
    private static boolean isArrivalOfRelease(RequestEntry entry, ReportedEvent event) {
        return entry.kind() == RequestEntry.Kind.RELEASE
                && event.fencingToken() == entry.fencingToken()
                && entry.attempts().getLast().sender().address().isEmpty()
                && event.atNanos() - entry.startedNanos() >= 0
                && (entry.isRunning() || event.atNanos() - entry.endedNanos() < LAG_NANOS);
    }

    /** Finds the request in its key's queue, in case its event was missed or its owner does not identify it. */
    static RequestEntry byQueue(RequestEntry entry, @Nullable ReportedKey key, Nodes nodes) {
        // In a queue that is cut off, the only match may be a stranger ahead of the request.
        if (key == null || key.queue().size() != key.waiters() || !entry.isWaiting() || !isAtSource(entry, nodes)) {
            return entry;
        }
        return QueuePlace.of(entry, key.queue())
                .filter(QueuePlace::isCertain)
                .filter(place -> key.queue().get(place.number() - 1).queuedNanos() - entry.startedNanos() >= 0)
                .map(place -> {
                    ObservedWaiter waiter = key.queue().get(place.number() - 1);
                    return entry.withLastAttempt(last -> last.isOpen()
                            ? last.queuedAt(place.number(), waiter.queuedNanos())
                                    .seenFrom(waiter.address(), 0)
                            : last);
                })
                .orElse(entry);
    }

    /** Returns false if the last attempt is known to have gone to another node than the one that is observed. */
    private static boolean isAtSource(RequestEntry entry, Nodes nodes) {
        return entry.lastAttempt()
                .filter(last -> !nodes.isCluster()
                        || last.node().equals(nodes.sourceName())
                        || last.node().equals(last.address().toString()))
                .isPresent();
    }
}
