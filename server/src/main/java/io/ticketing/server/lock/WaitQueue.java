package io.ticketing.server.lock;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The waiters of one key or one connection, in order of arrival. It is a doubly linked list, so a waiter can be removed
 * without a search.
 */
final class WaitQueue {
    private @Nullable QueueLink first;
    private @Nullable QueueLink last;
    private int size;

    /** A node of the linked list. */
    static final class QueueLink {
        private final Waiter waiter;
        private @Nullable QueueLink before;
        private @Nullable QueueLink after;

        private QueueLink(Waiter waiter) {
            this.waiter = waiter;
        }
    }

    /** Appends the waiter, and returns the node to pass to {@link #leave}. */
    QueueLink join(Waiter waiter) {
        QueueLink link = new QueueLink(waiter);
        link.before = last;
        if (last == null) {
            first = link;
        } else {
            last.after = link;
        }
        last = link;
        size++;
        return link;
    }

    /** Removes a node of this queue. Call it only once per node. */
    void leave(QueueLink link) {
        QueueLink before = link.before;
        QueueLink after = link.after;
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

    /** Returns the first waiters in the queue, at most {@code limit} of them. */
    List<Waiter> first(int limit) {
        List<Waiter> waiters = new ArrayList<>(Math.min(limit, size));
        for (QueueLink link = first; link != null && waiters.size() < limit; link = link.after) {
            waiters.add(link.waiter);
        }
        return waiters;
    }
}
