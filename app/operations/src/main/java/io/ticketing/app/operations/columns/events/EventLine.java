package io.ticketing.app.operations.columns.events;

import io.ticketing.app.operations.state.Outage;
import io.ticketing.observer.ReportedEvent;

/**
 * A line of the console's event list. It is either a lock event or a marker, for example for missed events or a lost
 * connection.
 */
public sealed interface EventLine {
    /**
     * Returns the line's time by the server's wall clock, in milliseconds since 1970. A line that is not an event and
     * has no time of its own returns the time of the next event.
     */
    long wallMillis();

    /**
     * An event.
     *
     * @param node the name of the node that reported the event
     */
    record OfEvent(ReportedEvent event, String node) implements EventLine {
        @Override
        public long wallMillis() {
            return event.wallMillis();
        }
    }

    /** Marks that the following events were reported by a different node. */
    record Source(String node, long wallMillis) implements EventLine {}

    /** Marks a lost connection, a restart or a change of leader. */
    record OfOutage(Outage outage) implements EventLine {
        @Override
        public long wallMillis() {
            return outage.wallMillis();
        }
    }

    /** Returns whether this line marks the restart of a single server, after which events are numbered from 1 again. */
    default boolean isRestart() {
        return this instanceof OfOutage(Outage outage) && outage.kind() == Outage.Kind.RESTART;
    }

    /** Marks a number of events that were missed. */
    record Gap(long missed, long wallMillis) implements EventLine {}
}
