package io.ticketing.app.replay;

import io.ticketing.app.recording.Recording;
import java.util.OptionalLong;

/**
 * Where to stand to see an event. What it changed is told a moment after it, by a stream of its own: that is waited for, but not
 * past the event that follows.
 */
record EventSteps(Recording recording) {
    private static final long SETTLED_NANOS = 100_000_000L;

    /** Of the first event after this instant; empty where none follows. */
    OptionalLong after(long nanos) {
        OptionalLong next = recording.eventAfter(nanos);
        return next.isEmpty() ? next : OptionalLong.of(placeOf(next.getAsLong()));
    }

    /** Of the event before the one that is seen at this instant; empty where none is. */
    OptionalLong before(long nanos) {
        OptionalLong last = recording.eventBefore(nanos);
        boolean isSeen = last.isPresent() && placeOf(last.getAsLong()) >= nanos;
        OptionalLong wanted = isSeen ? recording.eventBefore(last.getAsLong()) : last;
        return wanted.isEmpty() ? wanted : OptionalLong.of(placeOf(wanted.getAsLong()));
    }

    private long placeOf(long event) {
        long settled = Math.min(event + SETTLED_NANOS, recording.endNanos());
        OptionalLong next = recording.eventAfter(event);
        return next.isEmpty() ? settled : Math.min(settled, next.getAsLong() - 1);
    }
}
