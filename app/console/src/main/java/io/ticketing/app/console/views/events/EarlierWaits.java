package io.ticketing.app.console.views.events;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.state.QueuedRequest;
import io.ticketing.app.operations.state.UndatedWaits;
import io.ticketing.observer.ReportedEvent;
import java.util.Map;

/** Remembers how long clients had waited before they asked again after a restart or a failover. This class is not thread-safe. */
final class EarlierWaits {
    private final Map<Queued, Long> sinceNanos = new BoundedMap<>(RequestPairing.MAX_OPEN, false);
    private UndatedWaits undated = UndatedWaits.NONE;

    private record Queued(QueuedRequest request, long sequence) {}

    void accept(Frame frame) {
        undated = frame.state().undated();
        if (frame.newServer()) {
            sinceNanos.clear();
        }
        frame.resumed()
                .forEach(start -> sinceNanos.put(new Queued(start.request(), start.sequence()), start.sinceNanos()));
    }

    boolean isLowerBound(EventRow row) {
        return !row.isMarker()
                && row.outcome() == Outcome.WAITING
                && undated.isLowerBound(row.latest().keys(), row.latest().atNanos() - nanosBefore(row));
    }

    /** Returns how long the row's client had already waited when this request was queued. */
    long nanosBefore(EventRow row) {
        for (ReportedEvent event : row.events()) {
            Long since = sinceNanos.get(new Queued(QueuedRequest.of(event), event.sequence()));
            if (since != null) {
                return Math.max(0, event.atNanos() - since);
            }
        }
        return 0;
    }
}
