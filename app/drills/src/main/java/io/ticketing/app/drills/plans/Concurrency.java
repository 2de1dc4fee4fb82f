package io.ticketing.app.drills.plans;

import io.ticketing.app.drills.faults.clients.ClientActivity.Client;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** How many requests and locks a client has open at once, which is all that the wire shows of its threads. */
final class Concurrency {
    private static final long MIN_OBSERVED_NANOS = TimeUnit.SECONDS.toNanos(1);

    private Concurrency() {}

    /** Returns the level that the client kept for three quarters of its time, or 0 if that time is too short. */
    static int steady(Client client, long nowNanos) {
        NavigableMap<Integer, Long> times = timeByLevel(client, Long.MIN_VALUE, nowNanos);
        long totalNanos = times.values().stream().mapToLong(Long::longValue).sum();
        long belowNanos = 0;
        for (Map.Entry<Integer, Long> level : times.entrySet()) {
            belowNanos += level.getValue();
            if (totalNanos >= MIN_OBSERVED_NANOS && 4 * belowNanos > totalNanos) {
                return level.getKey();
            }
        }
        return 0;
    }

    /** Returns the highest level among the waits and holds that have begun since this instant. */
    static int peak(Client client, long sinceNanos, long nowNanos) {
        return timeByLevel(client, sinceNanos, nowNanos).keySet().stream().reduce(0, Math::max);
    }

    /** Only released holds count, because no thread stays with a key that is left to expire. */
    private static NavigableMap<Integer, Long> timeByLevel(Client client, long sinceNanos, long nowNanos) {
        NavigableMap<Long, Integer> changes = new TreeMap<>(Map.of(nowNanos, 0));
        BiConsumer<Long, Long> count = (from, to) -> {
            if (from >= sinceNanos) {
                changes.merge(from, 1, Integer::sum);
                changes.merge(to, -1, Integer::sum);
            }
        };
        client.waits()
                .forEach(wait -> count.accept(wait.startNanos(), wait.endNanos().orElse(nowNanos)));
        client.holds().forEach(hold -> hold.releasedNanos().ifPresent(end -> count.accept(hold.receivedNanos(), end)));
        NavigableMap<Integer, Long> times = new TreeMap<>();
        int level = 0;
        long fromNanos = changes.firstKey();
        for (Map.Entry<Long, Integer> change : changes.entrySet()) {
            times.merge(level, change.getKey() - fromNanos, Long::sum);
            level += change.getValue();
            fromNanos = change.getKey();
        }
        return times;
    }
}
