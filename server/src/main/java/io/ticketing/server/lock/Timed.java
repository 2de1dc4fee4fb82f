package io.ticketing.server.lock;

/** Something that ends at an instant, and can wait for that in one {@link DeadlineHeap} at a time. */
abstract class Timed {
    static final int IN_NO_HEAP = -1;

    /** Written by the heap alone. */
    int heapIndex = IN_NO_HEAP;

    /** When it ends, by the clock of the table's commands. Does not change while it is in a heap. */
    abstract long endNanos();

    /** Unsigned; of two that end at one instant, the lower goes first. Does not change. */
    abstract long order();

    /** Whether it is in a heap; its time runs only then. */
    final boolean isPending() {
        return heapIndex != IN_NO_HEAP;
    }

    /** Whether it has ended at this instant: the end belongs to the time after it. */
    final boolean hasEnded(long nowNanos) {
        return isPending() && nowNanos >= endNanos();
    }
}
