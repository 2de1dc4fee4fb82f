package io.ticketing.server.lock;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The waiters of one key or one connection, in order of arrival. It is a doubly linked list, so a waiter can be removed
 * without a search.
 */
final class WaitQueue {
    private @Nullable Place first;
    private @Nullable Place last;
    private int size;

    /** A node of the linked list. */
    static final class Place {
        private final Waiter waiter;
        private @Nullable Place before;
        private @Nullable Place after;

        private Place(Waiter waiter) {
            this.waiter = waiter;
        }
    }

    /** Appends the waiter, and returns the node to pass to {@link #leave}. */
    Place join(Waiter waiter) {
        Place place = new Place(waiter);
        place.before = last;
        if (last == null) {
            first = place;
        } else {
            last.after = place;
        }
        last = place;
        size++;
        return place;
    }

    /** Removes a node of this queue. Call it only once per node. */
    void leave(Place place) {
        Place before = place.before;
        Place after = place.after;
        if (before == null) {
            first = after;
        } else {
            before.after = after;
        }
        if (after == null) {
            last = before;
        } else {
            after.before = before;
        }
        size--;
    }

    @Nullable
    Waiter head() {
        return first == null ? null : first.waiter;
    }

    int size() {
        return size;
    }

    boolean isEmpty() {
        return size == 0;
    }

    /** Returns up to {@code limit} waiters from the head of the queue. */
    List<Waiter> first(int limit) {
        List<Waiter> waiters = new ArrayList<>(Math.min(limit, size));
        for (Place place = first; place != null && waiters.size() < limit; place = place.after) {
            waiters.add(place.waiter);
        }
        return waiters;
    }
}
