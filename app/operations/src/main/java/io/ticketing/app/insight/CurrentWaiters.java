package io.ticketing.app.insight;

import io.ticketing.observer.ObservedKey;
import io.ticketing.protocol.Key;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Who waits now.
 *
 * @param longestSinceNanos meaningless without anybody
 */
record CurrentWaiters(int waiting, long longestSinceNanos) {
    static CurrentWaiters of(Subject subject, Queues queues, KeyStates keys) {
        return subject instanceof Subject.OfKey(Key key) ? of(keys.find(key)) : of(queues.of(subject));
    }

    private static CurrentWaiters of(@Nullable ObservedKey state) {
        return state == null
                ? new CurrentWaiters(0, 0)
                : new CurrentWaiters(state.waiters(), state.oldestWaiterSinceNanos());
    }

    private static CurrentWaiters of(Collection<Wait> waits) {
        return waits.isEmpty()
                ? new CurrentWaiters(0, 0)
                : new CurrentWaiters(waits.size(), waits.iterator().next().sinceNanos());
    }
}
