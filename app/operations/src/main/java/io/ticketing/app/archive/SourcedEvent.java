package io.ticketing.app.archive;

import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.HostPort;
import java.util.Optional;
import java.util.function.Function;

/** An event and who told it. */
record SourcedEvent(HostPort node, ReportedEvent event) {
    /** What stands between this and the next one: a server numbers its events without holes, from 1 when it starts. */
    Optional<EventLine> until(SourcedEvent next, Function<HostPort, String> names) {
        long step = next.event.sequence() - event.sequence();
        if (!node.equals(next.node)) {
            return Optional.of(new EventLine.Source(names.apply(next.node), next.event.wallMillis()));
        }
        if (step <= 0) {
            return Optional.of(next.asFirst());
        }
        return step == 1 ? Optional.empty() : Optional.of(new EventLine.Gap(step - 1, next.event.wallMillis()));
    }

    /** What stands before it where it is the first that was kept after a restart. */
    Optional<EventLine> afterRestart() {
        return event.sequence() > 1
                ? Optional.of(new EventLine.Gap(event.sequence() - 1, event.wallMillis()))
                : Optional.empty();
    }

    /** What stands before it where nothing is known of the time before. */
    EventLine asFirst() {
        return new EventLine.Began(event.wallMillis());
    }

    EventLine line(Function<HostPort, String> names) {
        return new EventLine.Happened(event, names.apply(node));
    }
}
