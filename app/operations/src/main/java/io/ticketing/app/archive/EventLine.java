package io.ticketing.app.archive;

import io.ticketing.app.state.Outage;
import io.ticketing.observer.ReportedEvent;

/** A line of the list: something that happened, or why what stands there is not all that did. */
public sealed interface EventLine {
    /** By the server's wall clock, since 1970; of a line that is no event, the time of the one that follows it. */
    long wallMillis();

    /**
     * Something that happened.
     *
     * @param node that told it
     */
    record Happened(ReportedEvent event, String node) implements EventLine {
        @Override
        public long wallMillis() {
            return event.wallMillis();
        }
    }

    /** What follows was seen at another node. */
    record Source(String node, long wallMillis) implements EventLine {}

    /** A lost connection, a restart or a change of leader. */
    record OfOutage(Outage outage) implements EventLine {
        @Override
        public long wallMillis() {
            return outage.wallMillis();
        }
    }

    /** Whether this line says that a single server has restarted, so that its events are numbered from 1 again. */
    default boolean isRestart() {
        return this instanceof OfOutage(Outage outage) && outage.kind() == Outage.Kind.RESTART;
    }

    /** Events that were not seen. */
    record Gap(long missed, long wallMillis) implements EventLine {}

    /** Nobody looked before; how much happened meanwhile is not known. */
    record Began(long wallMillis) implements EventLine {}
}
