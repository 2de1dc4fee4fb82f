package io.ticketing.app.operations.recording.replay;

import io.ticketing.observer.ObservedWaiter;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Reconstructs wait queues from events during a replay. A recording contains the length of every queue, but the waiters
 * only for the keys that were watched while it was made. This class is not thread-safe.
 */
final class QueueFiller {
    private final StoreSeeker seeker;
    private final Function<Key, List<ObservedWaiter>> queueOf;

    private Set<Key> watched = Set.of();

    /**
     * Creates an instance that reconstructs no queues yet.
     *
     * @param queueOf returns a key's waiters in order, as derived from the events
     */
    QueueFiller(StoreSeeker seeker, Function<Key, List<ObservedWaiter>> queueOf) {
        this.seeker = seeker;
        this.queueOf = queueOf;
    }

    /** Sets the keys whose queues are reconstructed. */
    void watch(Set<Key> wanted) {
        watched = Set.copyOf(wanted);
    }

    /**
     * Adds the reconstructed list of waiters to the replay's state, for each key passed to {@link #watch} whose waiters
     * the recording does not list.
     */
    void fill() {
        // Without a leader the store shows the last queues, which must not pass for a new report.
        if (!seeker.store().state().link().isLive()) {
            return;
        }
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
            seeker.dispatchFromSource(
                    new Signal.Delta(List.of(filled), List.of(), facts.keysInAll(), 0, facts.asOfNanos()));
        }
    }
}
