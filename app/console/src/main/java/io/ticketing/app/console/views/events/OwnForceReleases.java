package io.ticketing.app.console.views.events;

import io.ticketing.app.operations.recording.archive.EventLine;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ReportedEvent;

/** Marks this console's own force releases, which a server recognises only between named client tokens. */
final class OwnForceReleases {
    private OwnForceReleases() {}

    /** Returns the line, with its event marked as forced if it is a release that this console has forced. */
    static EventLine marked(EventLine line, ConsoleState state) {
        return line instanceof EventLine.OfEvent(ReportedEvent event, String node)
                        && event.kind() == ObservedEvent.Kind.RELEASED
                        && state.hasForced(event.fencingToken())
                ? new EventLine.OfEvent(forced(event), node)
                : line;
    }

    private static ReportedEvent forced(ReportedEvent event) {
        return new ReportedEvent(
                event.sequence(),
                event.kind(),
                event.row(),
                event.cause(),
                event.atNanos(),
                event.wallMillis(),
                event.keys(),
                event.owner(),
                event.fencingToken(),
                event.previousToken(),
                event.connection(),
                event.address(),
                event.waitSeconds(),
                event.leaseSeconds(),
                event.waitedMillis(),
                event.heldMillis(),
                event.queuePosition(),
                event.currentToken(),
                event.currentOwner(),
                event.wire(),
                event.requestId(),
                event.holderAddress(),
                true,
                event.otherFields());
    }
}
