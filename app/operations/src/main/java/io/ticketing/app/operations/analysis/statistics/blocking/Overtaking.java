package io.ticketing.app.operations.analysis.statistics.blocking;

import io.ticketing.app.operations.analysis.locks.Wait;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.Objects;

/**
 * A violation of the specification: after a release, the key went to another request than the first waiter. Instances
 * are immutable.
 *
 * @param key the key that was waited for
 * @param overtaken the wait that was first in the queue
 * @param grant the event of the grant to the overtaking request
 * @param overtakerQueued the sequence number of the event that queued the overtaking request, or 0 if it was granted at
 *     once
 */
public record Overtaking(Key key, Wait overtaken, ReportedEvent grant, long overtakerQueued) {
    /** Returns the rule in {@code docs/matrix.md}, such as R1, that caused the grant. */
    public MatrixRow row() {
        return Objects.requireNonNullElse(grant.cause(), MatrixRow.A1);
    }
}
