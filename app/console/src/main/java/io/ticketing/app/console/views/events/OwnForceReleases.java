package io.ticketing.app.console.views.events;

import io.ticketing.app.operations.columns.events.EventLine;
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
                ? new EventLine.OfEvent(event.asForced(), node)
                : line;
    }
}
