package io.ticketing.observer;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.Stream;

/**
 * Selects the first few elements in some order without sorting all elements. Both the server and its observers use it.
 * This class is thread-safe.
 */
public final class FirstFew {
    private FirstFew() {}

    /**
     * Returns the first elements in the given order, sorted. In a long stream, most elements need only one comparison.
     *
     * @param max the maximum number of elements to return, 0 or more
     */
    public static <T> List<T> of(Stream<T> rows, int max, Comparator<? super T> order) {
        if (max == 0) {
            return List.of();
        }
        PriorityQueue<T> lastFirst = new PriorityQueue<>(order.reversed());
        rows.forEachOrdered(row -> {
            if (lastFirst.size() < max) {
                lastFirst.add(row);
            } else if (order.compare(row, lastFirst.element()) < 0) {
                lastFirst.remove();
                lastFirst.add(row);
            }
        });
        return lastFirst.stream().sorted(order).toList();
    }
}
