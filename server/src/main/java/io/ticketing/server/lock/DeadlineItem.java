package io.ticketing.server.lock;

/** An item with a deadline. It can be in one {@link DeadlineHeap} at a time. */
public abstract class DeadlineItem {
    static final int IN_NO_HEAP = -1;

    /** The item's index in its heap. Only the heap writes this field. */
    int heapIndex = IN_NO_HEAP;

    /**
     * Returns the deadline on the lock table's monotonic clock. The deadline must not change while the item is in a
     * heap.
     */
    protected abstract long endNanos();

    /**
     * Returns a constant, unsigned tie-breaker. Of two items with the same deadline, the one with the lower value comes
     * first.
     */
    protected abstract long order();

    /** Returns whether the item is in a heap. The item's deadline applies only during that time. */
    final boolean isPending() {
        return heapIndex != IN_NO_HEAP;
    }

    /** Returns whether the item is in a heap and the time is at or after its deadline. */
    final boolean hasEnded(long nowNanos) {
        return isPending() && nowNanos >= endNanos();
    }
}
