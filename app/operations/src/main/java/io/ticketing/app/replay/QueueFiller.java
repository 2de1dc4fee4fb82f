package io.ticketing.app.replay;

import io.ticketing.observer.ObservedWaiter;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * A recording has the lengths of the queues, and the queues of those keys alone that somebody looked at. Who stood in the others
 * follows from the events. Used by one thread.
 */
final class QueueFiller {
    private final StoreSeeker seeker;
    private final Function<Key, List<ObservedWaiter>> queueOf;

    private Set<Key> watched = Set.of();

    /** @param queueOf who stands there by the events, in order */
    QueueFiller(StoreSeeker seeker, Function<Key, List<ObservedWaiter>> queueOf) {
        this.seeker = seeker;
        this.queueOf = queueOf;
    }

    /** Has the queues of these keys told from now on. */
    void watch(Set<Key> wanted) {
        watched = Set.copyOf(wanted);
    }

    /** Tells them as they are now, where the recording does not. */
    void fill() {
        for (Key key : watched) {
            ReportedKey state = seeker.store().keys().all().get(key);
            if (state != null && state.waiters() > 0 && state.queue().isEmpty()) {
                fill(state, queueOf.apply(key));
            }
        }
    }

    private void fill(ReportedKey state, List<ObservedWaiter> queue) {
        if (!queue.isEmpty()) {
            ReportedKey filled = state.withWaiters(state.waiters(), state.oldestWaiterSinceNanos(), queue);
            var facts = seeker.store().state().facts();
            seeker.tellSource(new Signal.Delta(List.of(filled), List.of(), facts.keysInAll(), 0, facts.asOfNanos()));
        }
    }
}
