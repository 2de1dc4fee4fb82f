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
record Standing(int waiting, long longestSinceNanos) {
    static Standing of(Subject subject, Queues queues, KeyStates keys) {
        return subject instanceof Subject.OfKey(Key key) ? of(keys.find(key)) : of(queues.of(subject));
    }

    private static Standing of(@Nullable ObservedKey state) {
        return state == null ? new Standing(0, 0) : new Standing(state.waiters(), state.oldestWaiterSinceNanos());
    }

    private static Standing of(Collection<Wait> waits) {
        return waits.isEmpty()
                ? new Standing(0, 0)
                : new Standing(waits.size(), waits.iterator().next().sinceNanos());
    }
}
