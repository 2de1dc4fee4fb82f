package io.ticketing.app.insight;

import io.ticketing.observer.ObservedEvent;
import io.ticketing.protocol.Key;
import java.util.List;

/**
 * A grant that stands, as its event told.
 *
 * @param fencingToken unsigned
 * @param previousToken the token before it on this key, 0 for none
 * @param owner unsigned
 * @param handedOver whether it came from the queue
 * @param sinceNanos local monotonic instant
 * @param leaseEndsNanos local monotonic instant
 */
record Hold(
        long fencingToken,
        long previousToken,
        List<Key> keys,
        long owner,
        long connection,
        String address,
        boolean handedOver,
        long sinceNanos,
        long leaseEndsNanos) {
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    static Hold of(ObservedEvent granted) {
        return new Hold(
                granted.fencingToken(),
                granted.previousToken(),
                granted.keys(),
                granted.owner(),
                granted.connection(),
                granted.address(),
                granted.cause() != null,
                granted.atNanos(),
                granted.atNanos() + granted.leaseSeconds() * NANOS_PER_SECOND);
    }

    boolean isOf(Subject subject) {
        return RequestSubjects.isOf(subject, keys, owner, connection, address);
    }
}
