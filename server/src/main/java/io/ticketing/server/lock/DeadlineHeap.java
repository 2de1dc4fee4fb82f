package io.ticketing.server.lock;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Deadlines in the order in which they fall due. Each item knows its index, so it leaves from the middle without a search. One writer. */
final class DeadlineHeap<T extends Timed> {
    /** The instant of what never comes. */
    static final long NEVER = Long.MAX_VALUE;

    /** Half as many levels as with two: to move an item costs more than to compare it, since the garbage collector follows each move. */
    private static final int CHILDREN = 4;

    private final List<T> items = new ArrayList<>();

    /** Takes an item that is in no heap. */
    void add(T item) {
        items.add(item);
        siftUp(items.size() - 1, item);
    }

    /** Takes the item out; false if it was not in this heap. */
    @SuppressWarnings("ReferenceEquality")
    boolean remove(T item) {
        int index = item.heapIndex;
        if (!item.isPending() || index >= items.size() || items.get(index) != item) {
            return false;
        }
        item.heapIndex = Timed.IN_NO_HEAP;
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

    /** The item that ends first; there must be one. */
    T first() {
        return items.getFirst();
    }

    /** The first item if it has ended, or null. It stays in the heap. */
    @Nullable
    T firstEnded(long nowNanos) {
        return nextNanos() <= nowNanos ? first() : null;
    }

    /** The earliest end, {@link #NEVER} when there is none. */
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

    private static boolean isBefore(Timed one, Timed other) {
        return one.endNanos() == other.endNanos()
                ? Long.compareUnsigned(one.order(), other.order()) < 0
                : one.endNanos() < other.endNanos();
    }

    private void place(int at, T item) {
        items.set(at, item);
        item.heapIndex = at;
    }
}
