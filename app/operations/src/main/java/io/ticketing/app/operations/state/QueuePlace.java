package io.ticketing.app.operations.state;

import io.ticketing.observer.ObservedWaiter;
import io.ticketing.protocol.WireVersion;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * The place of one of the console's acquires in a reported queue.
 *
 * @param number the place, counted from 1
 * @param isCertain false if other waiters look the same, in which case the likeliest was chosen
 */
public record QueuePlace(int number, boolean isCertain) {
    /** A wait is rounded up to a second when it is sent, and the request and its report both take time. */
    private static final long TOLERANCE_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** Returns the place, or empty if the queue does not show the request. */
    public static Optional<QueuePlace> of(RequestEntry entry, List<ObservedWaiter> queue) {
        List<ObservedWaiter> alike = queue.stream().filter(signsOf(entry)).toList();
        return alike.stream()
                .min(Comparator.comparingLong(waiter -> distanceNanos(entry, waiter)))
                .map(waiter -> new QueuePlace(queue.indexOf(waiter) + 1, alike.size() == 1));
    }

    /**
     * Wire 0.4 has no owner. The server makes one up whose lower half is the request id, so the request is recognised by
     * that id, its lease and the end of its wait.
     */
    private static Predicate<ObservedWaiter> signsOf(RequestEntry entry) {
        Optional<Long> sentId = entry.wireRequestId();
        if (sentId.isEmpty()) {
            return waiter -> waiter.owner() == entry.owner();
        }
        long requestId = sentId.get();
        return waiter -> waiter.wire() == WireVersion.V0_4
                && (int) waiter.owner() == (int) requestId
                && waiter.leaseMillis() == TimeUnit.SECONDS.toMillis(entry.leaseSeconds())
                && distanceNanos(entry, waiter) <= TOLERANCE_NANOS;
    }

    private static long distanceNanos(RequestEntry entry, ObservedWaiter waiter) {
        return Math.abs(waiter.waitEndsNanos() - entry.waitEndNanos());
    }
}
