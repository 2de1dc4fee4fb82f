package io.ticketing.server.observer;

import com.google.protobuf.ByteString;
import io.ticketing.observer.FirstFew;
import io.ticketing.observer.proto.KeyOrder;
import io.ticketing.observer.proto.StateFilter;
import io.ticketing.protocol.Key;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selects the keys that a subscriber sees. It is a filter, optionally with a window: the first few keys in some order.
 * This class is immutable.
 */
final class Selection {
    private final ByteString prefix;
    private final boolean contendedOnly;
    private final boolean expiredOnly;
    private final int firstCount;
    private final KeyOrder order;

    Selection(StateFilter filter) {
        this.prefix = filter.getKeyPrefix();
        this.contendedOnly = filter.getContendedOnly();
        this.expiredOnly = filter.getExpiredOnly();
        this.firstCount = filter.getFirstCount() < 0 ? Integer.MAX_VALUE : filter.getFirstCount();
        this.order = filter.getOrder();
    }

    boolean isWindow() {
        return firstCount > 0;
    }

    boolean isAll() {
        return !isWindow() && prefix.isEmpty() && !contendedOnly && !expiredOnly;
    }

    /**
     * Returns which keys must be copied from the lock table for this subscriber. The options "only expired keys" and
     * "only the first few keys" cannot reduce that set, because their result can change without a notification from the
     * table.
     */
    KeyScope scope() {
        return contendedOnly ? KeyScope.CONTENDED : KeyScope.beginningWith(prefix);
    }

    boolean matches(KeySnapshot row, long nowNanos) {
        return KeyScope.startsWith(row.key(), prefix)
                && (!contendedOnly || row.view().waiters() > 0)
                && (!expiredOnly || row.view().isExpired(nowNanos));
    }

    /**
     * Returns the first few matching keys in the requested order. Ties are broken by key, so that the result is stable.
     */
    Set<Key> window(Stream<KeySnapshot> rows, long nowNanos) {
        return FirstFew.of(
                        rows.filter(row -> matches(row, nowNanos)),
                        firstCount,
                        comparator().thenComparing(KeySnapshot::key))
                .stream()
                .map(KeySnapshot::key)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private Comparator<KeySnapshot> comparator() {
        return switch (order) {
            case KEY_ORDER_WAITERS -> Comparator.comparingInt(row -> -row.view().waiters());
            case KEY_ORDER_LONGEST_WAIT -> Comparator.comparingLong(Selection::waitingSince);
            case KEY_ORDER_LEASE_REMAINING -> Comparator.comparingLong(Selection::leaseEnd);
            case KEY_ORDER_LAST_CHANGE ->
                Comparator.comparingLong(row -> -row.view().changedNanos());
            case KEY_ORDER_KEY, UNRECOGNIZED -> Comparator.comparing(KeySnapshot::key);
        };
    }

    private static long waitingSince(KeySnapshot row) {
        return row.view().waiters() == 0 ? Long.MAX_VALUE : row.view().oldestWaiterSinceNanos();
    }

    private static long leaseEnd(KeySnapshot row) {
        var holder = row.view().holder();
        return holder == null ? Long.MAX_VALUE : holder.leaseEndNanos();
    }
}
