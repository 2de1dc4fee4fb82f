package io.ticketing.app.operations.platform;

import java.util.ArrayDeque;

/** A deque that stays within a size limit. Adding to one end of a full one evicts from the other. This class is not thread-safe. */
public final class BoundedDeque<E> extends ArrayDeque<E> {
    private final int limit;

    /** Creates an empty deque, which takes memory only as it fills. */
    public BoundedDeque(int limit) {
        super(1);
        this.limit = limit;
    }

    @Override
    public void addFirst(E element) {
        super.addFirst(element);
        if (size() > limit) {
            removeLast();
        }
    }

    @Override
    public void addLast(E element) {
        super.addLast(element);
        if (size() > limit) {
            removeFirst();
        }
    }
}
