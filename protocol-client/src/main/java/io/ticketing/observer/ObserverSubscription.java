package io.ticketing.observer;

import io.ticketing.observer.proto.KeyOrder;
import io.ticketing.protocol.Key;
import java.util.Set;

/**
 * What an observer wants to see. The server filters and orders, so that looking at little costs little.
 *
 * @param keyPrefix keys that begin with this text; empty for all
 * @param contendedOnly only keys with a waiter
 * @param expiredOnly only keys whose lease has ended
 * @param firstCount only the first this many by {@code order}; 0 for all that pass
 * @param order decides who is first
 * @param queuesOf keys whose wait queue is wanted, whatever the filter says
 * @param events whether requests and outcomes are wanted
 * @param eventsFromOldest begin with the oldest event that the server still has, rather than now
 * @param figuresEveryMillis 0 for no node figures
 * @param keys whether the state of keys is wanted at all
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
    /** All keys, all events, figures once a second. */
    public static final ObserverSubscription EVERYTHING =
            new ObserverSubscription("", false, false, 0, KeyOrder.KEY_ORDER_KEY, Set.of(), true, true, 1_000);

    /** With the state of keys. */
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

    /** Nothing but the node's figures. */
    public static ObserverSubscription figuresOnly(int everyMillis) {
        return new ObserverSubscription(
                "", false, false, 0, KeyOrder.KEY_ORDER_KEY, Set.of(), false, false, everyMillis, false);
    }

    /** The same with figures this often. */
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

    /** The same without events. */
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

    /** The same for no other keys than those that somebody waits for; events are of all keys as before. */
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

    /** The same with the wait queues of these keys. */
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
