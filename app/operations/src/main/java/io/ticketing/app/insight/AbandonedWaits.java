package io.ticketing.app.insight;

import io.ticketing.app.state.BoundedMap;
import io.ticketing.app.state.KeyMirror;
import io.ticketing.protocol.Key;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * What was waited in vain for each key under its present holder. Clients that time out and ask again would otherwise make a long
 * blockage look young. Instants are local monotonic.
 */
final class AbandonedWaits {
    /** A queue that was empty for longer than a client pauses between two tries has begun anew. */
    private static final long PAUSE_NANOS = 5_000_000_000L;

    private final Map<Key, Sum> byKey;

    private static final class Sum {
        long grantedNanos = Long.MIN_VALUE;
        long firstNanos = Long.MAX_VALUE;
        long unbrokenSinceNanos = Long.MAX_VALUE;
        long lastNanos = Long.MIN_VALUE;
        long waitedNanos;

        long sinceNanos(long nextNanos) {
            return nextNanos > lastNanos + PAUSE_NANOS ? nextNanos : Math.min(unbrokenSinceNanos, nextNanos);
        }
    }

    AbandonedWaits(int limit) {
        byKey = new BoundedMap<>(limit, true);
    }

    void granted(Key key, long atNanos, boolean isWaitedFor) {
        byKey.remove(key);
        if (isWaitedFor) {
            byKey.computeIfAbsent(key, _ -> new Sum()).grantedNanos = atNanos;
        }
    }

    /** A wait for a set counts once for each grant that was in its way. */
    void add(Bar wait, KeyMirror keys) {
        Set<Long> tokens = new HashSet<>();
        for (Key key : wait.keys()) {
            Sum sum = byKey.computeIfAbsent(key, _ -> new Sum());
            long from = Math.max(wait.fromNanos(), sum.grantedNanos);
            sum.unbrokenSinceNanos = sum.sinceNanos(from);
            sum.firstNanos = Math.min(sum.firstNanos, from);
            sum.lastNanos = Math.max(sum.lastNanos, wait.toNanos());
            sum.waitedNanos += tokens.add(keys.token(key)) ? Math.max(0, wait.toNanos() - from) : 0;
        }
    }

    /** Since when the key has been waited for without a pause, if its oldest waiter came at this instant. */
    long sinceNanos(Key key, long oldestNanos) {
        Sum sum = byKey.get(key);
        return sum == null ? oldestNanos : sum.sinceNanos(oldestNanos);
    }

    /** From this instant on; where that lies among the waits, they are taken to be spread evenly. */
    long waitedNanos(Key key, long fromNanos) {
        Sum sum = byKey.get(key);
        if (sum == null || sum.lastNanos <= fromNanos) {
            return 0;
        }
        return fromNanos <= sum.firstNanos
                ? sum.waitedNanos
                : Math.round(
                        sum.waitedNanos * ((sum.lastNanos - fromNanos) / (double) (sum.lastNanos - sum.firstNanos)));
    }
}
