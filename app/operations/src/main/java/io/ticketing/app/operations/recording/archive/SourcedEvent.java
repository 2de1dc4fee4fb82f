package io.ticketing.app.operations.recording.archive;

import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.HostPort;
import java.util.Optional;
import java.util.function.Function;

/** An event together with the node that reported it. */
record SourcedEvent(HostPort node, ReportedEvent event) {
    /**
     * Returns the marker line (for missed events, a restart or a different node), if any, that belongs between this
     * event and the next one. A server numbers its events consecutively from 1, so the numbers reveal gaps and
     * restarts.
     */
    Optional<EventLine> markerBefore(SourcedEvent next, Function<HostPort, String> names) {
        long step = next.event.sequence() - event.sequence();
        if (!node.equals(next.node)) {
            return Optional.of(new EventLine.Source(names.apply(next.node), next.event.wallMillis()));
        }
        if (step <= 0) {
            return Optional.of(next.startMarker());
        }
        return step == 1 ? Optional.empty() : Optional.of(new EventLine.Gap(step - 1, next.event.wallMillis()));
    }

    /**
     * Returns a line that counts the events missed since a server restart, if any. This event must be the first that
     * was archived after the restart.
     */
    Optional<EventLine> afterRestart() {
        return event.sequence() > 1
                ? Optional.of(new EventLine.Gap(event.sequence() - 1, event.wallMillis()))
                : Optional.empty();
    }

    /** Returns the "start of observation" line that precedes this event if nothing is known about earlier events. */
    EventLine startMarker() {
        return new EventLine.ObservationStart(event.wallMillis());
    }

    EventLine line(Function<HostPort, String> names) {
        return new EventLine.OfEvent(event, names.apply(node));
    }
}
