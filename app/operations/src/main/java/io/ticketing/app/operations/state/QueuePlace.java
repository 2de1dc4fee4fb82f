package io.ticketing.app.operations.state;

import io.ticketing.observer.ObservedWaiter;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The place of one of the console's acquires in a reported queue.
 *
 * @param number the place, counted from 1
 * @param isCertain false if other waiters look the same, in which case the likeliest was chosen
 */
public record QueuePlace(int number, boolean isCertain) {
    /** Returns the place, or empty if the queue does not show the request. */
    public static Optional<QueuePlace> of(RequestEntry entry, List<ObservedWaiter> queue) {
        List<ObservedWaiter> known = queue.stream()
                .filter(waiter -> entry.isKnownBy(waiter.owner(), waiter.wire()))
                .toList();
        List<ObservedWaiter> alike = known.isEmpty()
                ? queue.stream()
                        .filter(waiter -> entry.hasOwner(waiter.owner(), waiter.wire()))
                        .toList()
                : known;
        return alike.stream()
                .min(Comparator.comparingLong(waiter -> distanceNanos(entry, waiter)))
                .map(waiter -> new QueuePlace(queue.indexOf(waiter) + 1, alike.size() == 1));
    }

    private static long distanceNanos(RequestEntry entry, ObservedWaiter waiter) {
        return Math.abs(waiter.waitEndsNanos() - entry.waitEndNanos());
    }
}
