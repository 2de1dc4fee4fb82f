package io.ticketing.benchmarks.baseline;

import io.ticketing.protocol.Key;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The minimum that mutual exclusion needs: an acquire of a held key waits until the key is released. There are no
 * leases, wait timeouts, token checks, limits or observers.
 *
 * @param <A> the type of the connection that receives the grant
 */
final class BareQueues<A> {
    private final Map<Key, ArrayDeque<Waiter<A>>> held = new HashMap<>();

    /** An acquire request and the connection that sent it. */
    record Waiter<A>(A connection, Object acquire) {}

    /** Takes the key and returns true if it is free. Otherwise queues the request and returns false. */
    boolean tryAcquire(Key key, Waiter<A> waiter) {
        ArrayDeque<Waiter<A>> waiting = held.putIfAbsent(key, new ArrayDeque<>(2));
        return waiting == null || !waiting.add(waiter);
    }

    /** Releases the key, and returns the waiter that holds it next, or null if there is no waiter. */
    @Nullable
    Waiter<A> release(Key key) {
        ArrayDeque<Waiter<A>> waiting = held.get(key);
        Waiter<A> next = waiting == null ? null : waiting.poll();
        if (next == null) {
            held.remove(key);
        }
        return next;
    }
}
