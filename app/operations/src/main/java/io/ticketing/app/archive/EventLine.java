package io.ticketing.app.archive;

import io.ticketing.observer.ObservedEvent;

/** A line of the list: something that happened, or why what stands there is not all that did. */
public sealed interface EventLine {
    /** By the server's wall clock, since 1970; of a line that is no event, the time of the one that follows it. */
    long wallMillis();

    /**
     * Something that happened.
     *
     * @param node that told it
     */
    record Happened(ObservedEvent event, String node) implements EventLine {
        @Override
        public long wallMillis() {
            return event.wallMillis();
        }
    }

    /** What follows was seen at another node. */
    record Source(String node, long wallMillis) implements EventLine {}

    /** Events that were not seen. */
    record Gap(long missed, long wallMillis) implements EventLine {}

    /** Nobody looked before; how much happened meanwhile is not known. */
    record Began(long wallMillis) implements EventLine {}
}
