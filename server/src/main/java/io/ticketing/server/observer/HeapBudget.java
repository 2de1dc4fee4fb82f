package io.ticketing.server.observer;

import io.ticketing.server.loop.HeapEstimator;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Decides which subscribers must be refused because copies of their keys would not fit into the heap, so that observing
 * a server cannot crash it. Use it only on the observer port's thread.
 */
final class HeapBudget {
    /**
     * A subscriber that needs at most this many keys is always served, so that an operator can still inspect a stuck
     * key.
     */
    static final int FEW_KEYS = 100;

    private final HeapEstimator heap;
    private final Mirror mirror;

    HeapBudget(HeapEstimator heap, Mirror mirror) {
        this.heap = heap;
        this.mirror = mirror;
    }

    /**
     * Returns the subscribers that do not fit into the heap, each with a message for the user. Earlier subscribers have
     * priority.
     */
    Map<Subscriber, String> subscribersToRefuse(Collection<Subscriber> subscribers) {
        Map<Subscriber, String> refused = new LinkedHashMap<>();
        if (allFit(subscribers)) {
            return refused;
        }
        KeyScope scope = KeyScope.NONE;
        long sentKeys = 0;
        for (Subscriber subscriber : subscribers) {
            KeyScope scopeWithIt = scope.with(subscriber.state.scope());
            long sentWithIt = sentKeys + sentKeysOf(subscriber);
            Optional<String> shortage = needsFewKeys(subscriber)
                    ? Optional.empty()
                    : heap.shortageToShow(mirror.keysInAll(), copiedKeysOf(scopeWithIt), sentWithIt);
            if (shortage.isPresent()) {
                refused.put(subscriber, shortage.get());
            } else {
                scope = scopeWithIt;
                sentKeys = sentWithIt;
            }
        }
        return refused;
    }

    /**
     * Returns whether the keys of all subscribers together fit into the heap. This is a fast check: counting the keys
     * of each subscriber would require a pass over all copied keys.
     */
    private boolean allFit(Collection<Subscriber> subscribers) {
        boolean anyWantsAll =
                subscribers.stream().anyMatch(each -> each.state.scope().isAll());
        long sentKeys = subscribers.stream().mapToLong(this::sentKeysOf).sum();
        return heap.shortageToShow(mirror.keysInAll(), anyWantsAll ? mirror.keysInAll() : mirror.size(), sentKeys)
                .isEmpty();
    }

    private boolean needsFewKeys(Subscriber subscriber) {
        KeyScope scope = subscriber.state.scope();
        return scope.prefixes().isEmpty() || (!scope.isAll() && copiedKeysOf(scope) <= FEW_KEYS);
    }

    /**
     * Returns how many keys must be copied from the lock table for this key filter. For a prefix, only the keys that
     * have been copied so far can be counted.
     */
    private long copiedKeysOf(KeyScope scope) {
        return scope.isAll()
                ? mirror.keysInAll()
                : mirror.rows().filter(row -> scope.has(row.view())).count();
    }

    /**
     * Returns how many keys sent to this subscriber count against the heap. With a filter, up to {@link #FEW_KEYS} keys
     * count as 0. Such a subscriber is never refused, so it could otherwise keep {@link #allFit} false forever.
     */
    private int sentKeysOf(Subscriber subscriber) {
        int keys = subscriber.state.sentKeysOf(mirror.keysInAll());
        return subscriber.state.scope().isAll() || keys > FEW_KEYS ? keys : 0;
    }
}
