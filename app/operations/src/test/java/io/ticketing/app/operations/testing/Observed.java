package io.ticketing.app.operations.testing;

import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedKey;
import io.ticketing.observer.ObservedWaiter;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.protocol.WireVersion;
import java.util.Arrays;
import java.util.List;

/** Creates observed keys, waiters and events for tests. */
public final class Observed {
    public static final long SECOND = 1_000_000_000L;

    private Observed() {}

    /** Returns a key that is held with this token until this instant. */
    public static ReportedKey held(String key, long token, long leaseEndsNanos) {
        return held(key, token, leaseEndsNanos, List.of());
    }

    /** Returns a held key with these waiters. */
    public static ReportedKey held(String key, long token, long leaseEndsNanos, List<ObservedWaiter> queue) {
        ObservedHolder holder = new ObservedHolder(
                token,
                token * 1_000,
                7,
                "10.0.3." + Long.remainderUnsigned(token, 200) + ":4000",
                30_000,
                leaseEndsNanos,
                leaseEndsNanos - 30 * SECOND,
                WireVersion.V0_3);
        return new ReportedKey(
                Key.of(key),
                ObservedKey.Holding.HELD,
                holder,
                queue.size(),
                queue.isEmpty() ? 0 : queue.getFirst().queuedNanos(),
                queue.isEmpty() ? 0 : queue.getLast().queuedNanos(),
                MatrixRow.A1,
                queue,
                List.of());
    }

    /** Returns a key that this client holds. Connection 0 means that the client's connection has closed. */
    public static ReportedKey heldBy(
            String key, long token, String address, long owner, long connection, WireVersion wire) {
        long now = System.nanoTime();
        ObservedHolder holder =
                new ObservedHolder(token, owner, connection, address, 600_000, now + 600 * SECOND, now, wire);
        return new ReportedKey(
                Key.of(key), ObservedKey.Holding.HELD, holder, 0, 0, now, MatrixRow.A1, List.of(), List.of());
    }

    /** Returns a copy of the key whose lease the server reports as expired. */
    public static ReportedKey expired(ReportedKey key) {
        return new ReportedKey(
                key.key(),
                ObservedKey.Holding.EXPIRED,
                key.holder(),
                key.waiters(),
                key.oldestWaiterSinceNanos(),
                key.changedNanos(),
                MatrixRow.EXPIRY,
                key.queue(),
                key.setKeys());
    }

    /** Returns a copy of the key that is part of a grant of these keys, which must be in byte order. */
    public static ReportedKey inSet(ReportedKey key, String... keys) {
        return new ReportedKey(
                key.key(),
                key.holding(),
                key.holder(),
                key.waiters(),
                key.oldestWaiterSinceNanos(),
                key.changedNanos(),
                key.lastRow(),
                key.queue(),
                Arrays.stream(keys).map(Key::of).toList());
    }

    /** Returns a waiter that queued at this instant. */
    public static ObservedWaiter waiter(long owner, long queuedNanos) {
        return new ObservedWaiter(
                owner, 9, "10.0.5.2:5000", queuedNanos, queuedNanos + 20 * SECOND, 10_000, List.of(), WireVersion.V0_3);
    }

    /** Returns the event for a grant of this key. */
    public static ReportedEvent granted(long sequence, String key, long token) {
        return new ReportedEvent(
                sequence,
                ObservedEvent.Kind.GRANTED,
                MatrixRow.A1,
                null,
                0,
                1_764_590_400_000L + sequence,
                List.of(Key.of(key)),
                token * 1_000,
                token,
                0,
                7,
                "10.0.3.1:4000",
                10,
                30,
                0,
                0,
                0,
                0,
                0,
                WireVersion.V0_3);
    }

    /** Returns the held key with another owner. */
    public static ReportedKey ownedBy(long owner, ReportedKey key) {
        ObservedHolder was = key.holder();
        return key.withHolder(new ObservedHolder(
                was.fencingToken(),
                owner,
                was.connection(),
                was.address(),
                was.leaseMillis(),
                was.leaseEndsNanos(),
                was.grantedNanos(),
                was.wire()));
    }
}
