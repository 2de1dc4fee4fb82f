package io.ticketing.observer;

import io.ticketing.observer.proto.KeyOrder;
import io.ticketing.protocol.Key;
import java.util.Set;

/**
 * Selects what an observer receives. The server filters and sorts the keys, so a narrow subscription is cheap.
 *
 * @param keyPrefix selects the keys that start with this text; empty selects all keys
 * @param contendedOnly whether to select only keys that have a waiter
 * @param expiredOnly whether to select only keys whose lease has ended
 * @param firstCount the maximum number of keys, or 0 for no limit
 * @param order the order that decides which keys are within {@code firstCount}
 * @param queuesOf the keys whose queues are sent, even if the filter excludes those keys
 * @param events whether to send events for requests and outcomes
 * @param eventsFromOldest whether to start with the oldest event that the server still has, instead of the next new
 *     event
 * @param figuresEveryMillis the interval for the node's statistics, or 0 for no statistics
 * @param keys whether to send the state of keys at all
 */
public record ObserverSubscription(
        String keyPrefix,
        boolean contendedOnly,
        boolean expiredOnly,
        int firstCount,
        KeyOrder order,
        Set<Key> queuesOf,
        boolean events,
        boolean eventsFromOldest,
        int figuresEveryMillis,
        boolean keys) {
    /** A subscription to all keys, all events, and statistics once a second. */
    public static final ObserverSubscription EVERYTHING =
            new ObserverSubscription("", false, false, 0, KeyOrder.KEY_ORDER_KEY, Set.of(), true, true, 1_000);

    /** Creates a subscription that includes the state of keys. */
    public ObserverSubscription(
            String keyPrefix,
            boolean contendedOnly,
            boolean expiredOnly,
            int firstCount,
            KeyOrder order,
            Set<Key> queuesOf,
            boolean events,
            boolean eventsFromOldest,
            int figuresEveryMillis) {
        this(
                keyPrefix,
                contendedOnly,
                expiredOnly,
                firstCount,
                order,
                queuesOf,
                events,
                eventsFromOldest,
                figuresEveryMillis,
                true);
    }

    /** Returns a subscription to the node's statistics only. */
    public static ObserverSubscription figuresOnly(int everyMillis) {
        return new ObserverSubscription(
                "", false, false, 0, KeyOrder.KEY_ORDER_KEY, Set.of(), false, false, everyMillis, false);
    }

    /** Returns a copy that requests statistics at this interval. */
    public ObserverSubscription withFiguresEvery(int millis) {
        return new ObserverSubscription(
                keyPrefix,
                contendedOnly,
                expiredOnly,
                firstCount,
                order,
                queuesOf,
                events,
                eventsFromOldest,
                millis,
                keys);
    }

    /** Returns a copy without events. */
    public ObserverSubscription withoutEvents() {
        return new ObserverSubscription(
                keyPrefix,
                contendedOnly,
                expiredOnly,
                firstCount,
                order,
                queuesOf,
                false,
                false,
                figuresEveryMillis,
                keys);
    }

    /** Returns a copy that selects only keys with waiters. Events are still sent for all keys. */
    public ObserverSubscription withContendedOnly() {
        return new ObserverSubscription(
                keyPrefix,
                true,
                expiredOnly,
                firstCount,
                order,
                queuesOf,
                events,
                eventsFromOldest,
                figuresEveryMillis,
                keys);
    }

    /** Returns a copy that requests the queues of these keys. */
    public ObserverSubscription withQueuesOf(Set<Key> watched) {
        return new ObserverSubscription(
                keyPrefix,
                contendedOnly,
                expiredOnly,
                firstCount,
                order,
                Set.copyOf(watched),
                events,
                eventsFromOldest,
                figuresEveryMillis,
                keys);
    }
}
