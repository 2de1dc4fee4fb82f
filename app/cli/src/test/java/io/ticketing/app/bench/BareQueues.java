package io.ticketing.app.bench;

import io.ticketing.protocol.Key;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The least that exclusion takes: whoever asks for a key that is taken waits until it is given back. No leases, waits that end,
 * tokens that are checked, limits or observers.
 *
 * @param <A> who is answered
 */
final class BareQueues<A> {
    private final Map<Key, ArrayDeque<Turn<A>>> taken = new HashMap<>();

    /** An acquire and who asked for it. */
    record Turn<A>(A asker, Object acquire) {}

    /** Whether the acquire may be answered now; otherwise it waits. */
    boolean take(Key key, Turn<A> turn) {
        ArrayDeque<Turn<A>> waiting = taken.putIfAbsent(key, new ArrayDeque<>(2));
        return waiting == null || !waiting.add(turn);
    }

    /** The acquire whose turn it is now, or null when the key is free. */
    @Nullable
    Turn<A> giveBack(Key key) {
        ArrayDeque<Turn<A>> waiting = taken.get(key);
        Turn<A> next = waiting == null ? null : waiting.poll();
        if (next == null) {
            taken.remove(key);
        }
        return next;
    }
}
