package io.ticketing.app.operations.analysis.statistics.blocking;

import io.ticketing.app.operations.analysis.locks.Wait;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;

/**
 * A violation of the specification: after a release, the key went to another request than the first waiter. Instances
 * are immutable.
 *
 * @param key the key that was waited for
 * @param overtaken the wait that was first in the queue
 * @param overtakerSequence the sequence number of the grant's event
 * @param overtakerOwner the unsigned owner id of the request that got the key
 * @param overtakerAddress the {@code host:port} of the client that got the key
 * @param overtakerToken the fencing token of the grant
 * @param overtakerQueued the sequence number of the event that queued the overtaking request, or 0 if it was granted at
 *     once
 * @param row the rule in {@code docs/matrix.md}, such as R1, that caused the grant
 * @param atNanos the time of the grant, from the local monotonic clock
 * @param wallMillis the time of the grant, from the server's wall clock
 */
public record Overtaking(
        Key key,
        Wait overtaken,
        long overtakerSequence,
        long overtakerOwner,
        String overtakerAddress,
        long overtakerToken,
        long overtakerQueued,
        MatrixRow row,
        long atNanos,
        long wallMillis) {}
