package io.ticketing.server.raft;

import java.util.OptionalLong;

/**
 * Tracks a disk's flush latency. One slow flush is tolerated; the disk counts as slow when no flush has been fast for a
 * few seconds. Immutable.
 *
 * @param begunNanos when the running flush started, if there is one
 * @param slowSinceNanos when the first flush after the last fast one started
 */
record FlushTimes(long lastNanos, OptionalLong begunNanos, OptionalLong slowSinceNanos) {
    static final FlushTimes NONE = new FlushTimes(0, OptionalLong.empty(), OptionalLong.empty());

    private static final long SLOW_NANOS = 100_000_000L;
    private static final long LASTING_NANOS = 2_500_000_000L;

    FlushTimes begun(long nowNanos) {
        return new FlushTimes(lastNanos, OptionalLong.of(nowNanos), OptionalLong.of(slowSinceNanos.orElse(nowNanos)));
    }

    FlushTimes ended(long nowNanos) {
        long took = nowNanos - begunNanos.orElse(nowNanos);
        return new FlushTimes(took, OptionalLong.empty(), took < SLOW_NANOS ? OptionalLong.empty() : slowSinceNanos);
    }

    long flushNanos(long nowNanos) {
        return Math.max(lastNanos, nowNanos - begunNanos.orElse(nowNanos));
    }

    boolean isSlow(long nowNanos) {
        return nowNanos - slowSinceNanos.orElse(nowNanos) >= LASTING_NANOS;
    }
}
