package io.ticketing.app.operations.analysis.locks;

import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Set;

/**
 * Remembers the acquires that are not willing to wait until they are answered, because the event of a grant does not say how long its request would have waited. This class is not thread-safe.
 */
final class OpenTries {
    /** A server answers a try at once, but a relay sees several on their way. */
    private static final int MAX_OPEN = 10_000;

    private final Set<Try> open = BoundedMap.newSet(MAX_OPEN, false);

    private record Try(long connection, List<Key> keys) {}

    void requested(ReportedEvent acquire) {
        if (acquire.waitSeconds() == 0) {
            open.add(new Try(acquire.connection(), acquire.keys()));
        }
    }

    /** Returns whether this event answers a try. */
    boolean answered(ReportedEvent answer) {
        return !open.isEmpty() && open.remove(new Try(answer.connection(), answer.keys()));
    }
}
