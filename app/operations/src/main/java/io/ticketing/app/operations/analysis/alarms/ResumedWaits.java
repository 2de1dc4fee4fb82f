package io.ticketing.app.operations.analysis.alarms;

import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.QueuedRequest;
import io.ticketing.app.operations.state.WaitStart;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.MatrixRow;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Measures ended waits from their clients' first requests, which the server has forgotten. This class is not thread-safe. */
final class ResumedWaits {
    private static final int MAX_WAITS = 100_000;

    private final Map<QueuedRequest, WaitStart> starts = new BoundedMap<>(MAX_WAITS, false);

    void accept(Changes changes) {
        if (changes.newServer() || changes.missedEvents() > 0) {
            starts.clear();
        }
        changes.resumed().forEach(start -> starts.put(start.request(), start));
        for (ReportedEvent event : changes.events()) {
            if (event.kind() == ObservedEvent.Kind.QUEUED) {
                // A connection may use the same owner again for a new wait.
                starts.computeIfPresent(
                        QueuedRequest.of(event), (_, start) -> start.sequence() == event.sequence() ? start : null);
            }
        }
    }

    long waitedNanos(ReportedEvent event) {
        boolean wasQueued = event.row() == MatrixRow.A4 || event.kind() == ObservedEvent.Kind.WAITER_DROPPED;
        WaitStart start = wasQueued ? starts.get(QueuedRequest.of(event)) : null;
        return start == null
                ? TimeUnit.MILLISECONDS.toNanos(event.waitedMillis())
                : event.atNanos() - start.sinceNanos();
    }
}
