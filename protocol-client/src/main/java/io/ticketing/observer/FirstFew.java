package io.ticketing.observer;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.Stream;

/** The first rows of a table by some order, without sorting the others. For both ends of the observer protocol; any thread. */
public final class FirstFew {
    private FirstFew() {}

    /**
     * In their order. Most rows of a large table take one comparison.
     *
     * @param most 0 or more
     */
    public static <T> List<T> of(Stream<T> rows, int most, Comparator<? super T> order) {
        if (most == 0) {
            return List.of();
        }
        PriorityQueue<T> lastFirst = new PriorityQueue<>(order.reversed());
        rows.forEachOrdered(row -> {
            if (lastFirst.size() < most) {
                lastFirst.add(row);
            } else if (order.compare(row, lastFirst.element()) < 0) {
                lastFirst.remove();
                lastFirst.add(row);
            }
        });
        return lastFirst.stream().sorted(order).toList();
    }
}
