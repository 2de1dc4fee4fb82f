package io.ticketing.server.lock;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A min-heap of items ordered by deadline. Each item stores its index, so it can be removed without a search. This
 * class is not thread-safe.
 */
public final class DeadlineHeap<T extends DeadlineItem> {
    /** The deadline that means "never". */
    static final long NEVER = Long.MAX_VALUE;

    /**
     * Four children halve the depth of a binary heap. Moving an item costs more than comparing it, because the garbage
     * collector tracks each reference write.
     */
    private static final int CHILDREN = 4;

    private final List<T> items = new ArrayList<>();

    /** Adds an item, which must not be in any heap. */
    public void add(T item) {
        items.add(item);
        siftUp(items.size() - 1, item);
    }

    /** Removes the item. Returns false if it was not in this heap. */
    @SuppressWarnings("ReferenceEquality")
    public boolean remove(T item) {
        int index = item.heapIndex;
        if (!item.isPending() || index >= items.size() || items.get(index) != item) {
            return false;
        }
        item.heapIndex = DeadlineItem.IN_NO_HEAP;
        T last = items.removeLast();
        if (index < items.size()) {
            if (isBefore(last, item)) {
                siftUp(index, last);
            } else {
                siftDown(index, last);
            }
        }
        return true;
    }

    /** Returns the item with the earliest deadline. The heap must not be empty. */
    public T first() {
        return items.getFirst();
    }

    /** Returns the first item without removing it if its deadline has been reached, or else null. */
    public @Nullable T firstEnded(long nowNanos) {
        return nextNanos() <= nowNanos ? first() : null;
    }

    /** Returns the earliest deadline, or {@link #NEVER} if the heap is empty. */
    long nextNanos() {
        return items.isEmpty() ? NEVER : first().endNanos();
    }

    int size() {
        return items.size();
    }

    private void siftUp(int from, T item) {
        int at = from;
        while (at > 0 && isBefore(item, items.get(parentOf(at)))) {
            place(at, items.get(parentOf(at)));
            at = parentOf(at);
        }
        place(at, item);
    }

    private void siftDown(int from, T item) {
        int at = from;
        for (T child = earliestChildOf(at); child != null && isBefore(child, item); child = earliestChildOf(at)) {
            int vacated = child.heapIndex;
            place(at, child);
            at = vacated;
        }
        place(at, item);
    }

    private static int parentOf(int index) {
        return (index - 1) / CHILDREN;
    }

    private @Nullable T earliestChildOf(int index) {
        T earliest = null;
        int first = CHILDREN * index + 1;
        for (int child = first; child < Math.min(first + CHILDREN, items.size()); child++) {
            if (earliest == null || isBefore(items.get(child), earliest)) {
                earliest = items.get(child);
            }
        }
        return earliest;
    }

    private static boolean isBefore(DeadlineItem one, DeadlineItem other) {
        return one.endNanos() == other.endNanos()
                ? Long.compareUnsigned(one.order(), other.order()) < 0
                : one.endNanos() < other.endNanos();
    }

    private void place(int at, T item) {
        items.set(at, item);
        item.heapIndex = at;
    }
}
