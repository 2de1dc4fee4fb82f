package io.ticketing.app.operations.state;

import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.MatrixRow;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Measures the waits in events from their clients' first requests, which a server forgets in a restart or a failover.
 * This class is not thread-safe.
 */
public final class ResumedWaits {
    private final Map<QueuedRequest, WaitStart> open = new BoundedMap<>(SeenWaits.MAX_WAITS, false);

    /** Each wait is listed under the event that queued it and the event that ended it. */
    private final Map<EventId, WaitStart> byEvent = new BoundedMap<>(2 * SeenWaits.MAX_WAITS, false);

    private record EventId(QueuedRequest request, long sequence) {
        static EventId of(ReportedEvent event) {
            return new EventId(QueuedRequest.of(event), event.sequence());
        }
    }

    /** Takes these parts of one update, which {@link Changes} describes. */
    public void accept(boolean newServer, long missedEvents, List<WaitStart> resumed, List<ReportedEvent> events) {
        if (newServer) {
            byEvent.clear();
        }
        if (newServer || missedEvents > 0) {
            open.clear();
        }
        for (WaitStart start : resumed) {
            open.put(start.request(), start);
            byEvent.put(new EventId(start.request(), start.sequence()), start);
        }
        if (!open.isEmpty()) {
            events.forEach(this::follow);
        }
    }

    private void follow(ReportedEvent event) {
        if (event.kind() == ObservedEvent.Kind.QUEUED) {
            // A connection may use the same owner again for a new wait.
            open.compute(QueuedRequest.of(event), (_, _) -> byEvent.get(EventId.of(event)));
        } else if (isOfQueue(event)) {
            WaitStart start = open.remove(QueuedRequest.of(event));
            if (start != null && start.sequence() < event.sequence()) {
                byEvent.put(EventId.of(event), start);
            }
        }
    }

    private static boolean isOfQueue(ReportedEvent event) {
        return event.row() == MatrixRow.A4 || event.kind() == ObservedEvent.Kind.WAITER_DROPPED;
    }

    /** Returns how long the event's client had waited when the event happened. */
    public long waitedNanos(ReportedEvent event) {
        return nanosBefore(event) + TimeUnit.MILLISECONDS.toNanos(event.waitedMillis());
    }

    /** Returns how long the client had already waited when the event's request was queued. */
    public long nanosBefore(ReportedEvent event) {
        WaitStart start = byEvent.isEmpty() || !isOfQueue(event) ? null : byEvent.get(EventId.of(event));
        long queuedNanos = event.atNanos() - TimeUnit.MILLISECONDS.toNanos(event.waitedMillis());
        return start == null ? 0 : Math.max(0, queuedNanos - start.sinceNanos());
    }
}
