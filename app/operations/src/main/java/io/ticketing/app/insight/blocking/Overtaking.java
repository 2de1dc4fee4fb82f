package io.ticketing.app.insight.blocking;

import io.ticketing.app.insight.locks.Wait;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;

/**
 * A waiter was overtaken on the release path, which the specification rules out. Immutable.
 *
 * @param key over which they waited
 * @param overtaken who was first in the queue
 * @param overtakerSequence the number of the event that told of the grant
 * @param overtakerOwner who was granted, unsigned
 * @param overtakerAddress of the client, {@code host:port}
 * @param overtakerToken granted
 * @param overtakerQueued the number of the event that queued it, 0 if it was granted at once
 * @param row that granted it
 * @param atNanos local monotonic instant of the grant
 * @param wallMillis by the server's wall clock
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
