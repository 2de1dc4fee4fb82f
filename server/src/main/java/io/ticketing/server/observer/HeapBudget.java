package io.ticketing.server.observer;

import io.ticketing.server.loop.HeapRoom;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Which subscribers the heap has no room for: to look at a server must not end it. On the observers' loop only. */
final class HeapBudget {
    /** Who needs no more keys than this is served whatever the heap: an operator must be able to look at the key that hangs. */
    static final int FEW_KEYS = 100;

    private final HeapRoom heap;
    private final Mirror mirror;

    HeapBudget(HeapRoom heap, Mirror mirror) {
        this.heap = heap;
        this.mirror = mirror;
    }

    /** Each with a sentence for people. Those who come first stay. */
    Map<Subscriber, String> beyond(Collection<Subscriber> subscribers) {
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

    /** Without counting whose rows are whose, which goes over all of them. */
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

    /** How many keys begin with a prefix shows only as they are read. */
    private long copiedKeysOf(KeyScope scope) {
        return scope.isAll()
                ? mirror.keysInAll()
                : mirror.rows().filter(row -> scope.has(row.view())).count();
    }

    /** A few do not count, or who is never refused could keep {@link #allFit} false for good. */
    private int sentKeysOf(Subscriber subscriber) {
        int keys = subscriber.state.sentKeysOf(mirror.keysInAll());
        return subscriber.state.scope().isAll() || keys > FEW_KEYS ? keys : 0;
    }
}
