package io.ticketing.observer;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.WireVersion;
import java.util.List;

/**
 * A request that is waiting in a key's queue, as a server reported it.
 *
 * @param owner the unsigned owner id
 * @param connection the server's number for the client's connection
 * @param address the client's {@code host:port}. The name of the client's token may precede it; see {@link ClientAddress}
 * @param queuedNanos when the request was queued, by the local monotonic clock
 * @param waitEndsNanos when the wait ends, by the local monotonic clock
 * @param leaseMillis the requested lease, which starts at the grant
 * @param setKeys all keys of the set if the request is for a set, otherwise empty
 */
public record ObservedWaiter(
        long owner,
        long connection,
        String address,
        long queuedNanos,
        long waitEndsNanos,
        long leaseMillis,
        List<Key> setKeys,
        WireVersion wire) {}
