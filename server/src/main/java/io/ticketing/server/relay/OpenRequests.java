package io.ticketing.server.relay;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The unanswered requests of one connection.
 *
 * @param <K> the fields by which a reply names its request. On wire 0.3, several requests can have the same fields
 */
final class OpenRequests<K> {
    private final RelayContext context;
    private final Map<K, RelayedRequest> oldest = new HashMap<>();
    private final Map<K, Deque<RelayedRequest>> repeated = new HashMap<>();
    private int size;

    OpenRequests(RelayContext context) {
        this.context = context;
    }

    /** Remembers the request, or returns false if the relay already remembers too many. */
    boolean add(K name, RelayedRequest request) {
        if (!context.budget().take()) {
            context.log()
                    .line(
                            "{} requests are unanswered; the relay passes further requests on, but does not show them",
                            RequestBudget.MAX_OPEN);
            return false;
        }
        size++;
        if (oldest.putIfAbsent(name, request) != null) {
            repeated.computeIfAbsent(name, _ -> new ArrayDeque<>(2)).add(request);
        }
        return true;
    }

    /** Removes and returns the oldest request with this name, or returns null if there is none. */
    @Nullable
    RelayedRequest remove(K name) {
        return remove(name, (_, _) -> false);
    }

    /**
     * Removes and returns the oldest or the newest request with this name, or returns null if there is none.
     *
     * @param prefersNewest gets the oldest and the newest request, if there are several
     */
    @Nullable
    RelayedRequest remove(K name, BiPredicate<RelayedRequest, RelayedRequest> prefersNewest) {
        RelayedRequest request = oldest.remove(name);
        if (request == null) {
            return null;
        }
        size--;
        context.budget().giveBack(1);
        Deque<RelayedRequest> later = repeated.isEmpty() ? null : repeated.get(name);
        if (later == null) {
            return request;
        }
        later.addFirst(request);
        RelayedRequest answered =
                prefersNewest.test(request, later.getLast()) ? later.removeLast() : later.removeFirst();
        oldest.put(name, later.removeFirst());
        if (later.isEmpty()) {
            repeated.remove(name);
        }
        return answered;
    }

    boolean isEmpty() {
        return size == 0;
    }

    void clear() {
        context.budget().giveBack(size);
        size = 0;
        oldest.clear();
        repeated.clear();
    }
}
