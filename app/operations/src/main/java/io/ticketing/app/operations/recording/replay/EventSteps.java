package io.ticketing.app.operations.recording.replay;

import io.ticketing.app.operations.recording.Recording;
import java.util.OptionalLong;

/**
 * Finds the instants at which a replay pauses when it steps from event to event. An event's effect on the keys arrives
 * slightly later in a separate stream, so the replay pauses shortly after the event, but before the next event.
 */
record EventSteps(Recording recording) {
    private static final long SETTLED_NANOS = 100_000_000L;

    /** Returns where to pause for the first event after this instant, or empty if there is none. */
    OptionalLong after(long nanos) {
        OptionalLong next = recording.eventAfter(nanos);
        return next.isEmpty() ? next : OptionalLong.of(pauseInstantFor(next.getAsLong()));
    }

    /** Returns where to pause for the event before the one that is shown at this instant, or empty if there is none. */
    OptionalLong before(long nanos) {
        OptionalLong last = recording.eventBefore(nanos);
        boolean isSeen = last.isPresent() && pauseInstantFor(last.getAsLong()) >= nanos;
        OptionalLong wanted = isSeen ? recording.eventBefore(last.getAsLong()) : last;
        return wanted.isEmpty() ? wanted : OptionalLong.of(pauseInstantFor(wanted.getAsLong()));
    }

    private long pauseInstantFor(long event) {
        long settled = Math.min(event + SETTLED_NANOS, recording.endNanos());
        OptionalLong next = recording.eventAfter(event);
        return next.isEmpty() ? settled : Math.min(settled, next.getAsLong() - 1);
    }
}
