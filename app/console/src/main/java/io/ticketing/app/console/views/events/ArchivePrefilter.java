package io.ticketing.app.console.views.events;

import io.ticketing.app.operations.recording.archive.EventLine;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ReportedEvent;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Selects the events on disk that are needed to show the requests that pass a filter. It must get the lines newest
 * first, as a search of the archive provides them. An outcome is tested on behalf of its whole request, and the
 * request's earlier events are then let through as well. This class is not thread-safe.
 */
final class ArchivePrefilter implements Predicate<EventLine> {
    private final EventFilter filter;

    /** For each identity, the number of selected requests whose arrival the search has not reached yet. */
    private final Map<RequestIdentity, Integer> incomplete = new HashMap<>();

    ArchivePrefilter(EventFilter filter) {
        this.filter = filter.beforePairing();
    }

    @Override
    public boolean test(EventLine line) {
        EventRow alone = new EventRow(0, line);
        alone.setNames(filter.lookup());
        boolean passes = filter.passes(alone);
        if (!(line instanceof EventLine.OfEvent(ReportedEvent event, var _))
                || RequestType.of(event) == RequestType.NONE) {
            return passes;
        }
        RequestIdentity identity = RequestIdentity.of(event);
        boolean isAwaited = incomplete.containsKey(identity);
        if (RequestType.isArrival(event)) {
            incomplete.computeIfPresent(identity, (_, count) -> count == 1 ? null : count - 1);
        } else if (event.kind() != ObservedEvent.Kind.QUEUED) {
            if (passes) {
                incomplete.merge(identity, 1, Integer::sum);
            }
        } else if (passes) {
            incomplete.putIfAbsent(identity, 1);
        }
        return passes || isAwaited;
    }
}
